package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.schema.objects.RowBinary;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What ClickHouse has at a slice of Kafka's offsets: a few numbers for each row, including the
 * copies that {@code FINAL} hides. It needs about 50 bytes for a row.
 */
final class StoredSlice {
  /** The SQL for the hash of a row's identity, which equals the hash of its record's key. */
  static final String IDENTITY = "xxHash64(concat(org, ':', source, ':', event_id))";

  /** The checksum of a payload that is known to be missing or changed, so any body matches it. */
  static final long ANY_PAYLOAD = -1;

  /** The checksum of a payload that is missing without a reason. */
  static final long NO_PAYLOAD = -2;

  /**
   * Matches the rows that a job before 0.8.0 may have written without their payload. That job can
   * still run after the migration, so a database that was upgraded gets up to a day more.
   */
  private static final String PREDATES_LARGE_PAYLOADS =
      """
      payload_size > 1048576 AND received_at < (
          SELECT addSeconds(minIf(applied_at, name = 'large_payloads') AS at, least(86400, dateDiff('second', min(applied_at), at)))
          FROM schema_migrations)""";

  private static final String ROWS =
      """
      SELECT toInt64(kafka_partition), kafka_offset, %s, toInt64(CRC32(content_hash)),
          if(erased, %d, ifNull(toInt64(CRC32(payload)), if(payload_expired OR %s, %d, %d))), late = 1
      FROM normalized_events WHERE ${in_range}"""
          .formatted(IDENTITY, ANY_PAYLOAD, PREDATES_LARGE_PAYLOADS, ANY_PAYLOAD, NO_PAYLOAD);

  private static final String REJECTS =
      """
      SELECT toInt64(kafka_partition), kafka_offset, if(org = '', 0, %s), reason
      FROM rejected_events FINAL WHERE topic = {topic:String} AND ${in_range}"""
          .formatted(IDENTITY);

  /**
   * A row of {@code normalized_events}.
   *
   * @param contentHash the CRC-32 of that column
   * @param payload its CRC-32, {@link #ANY_PAYLOAD} or {@link #NO_PAYLOAD}
   * @param next another row at the same offset
   */
  record Row(long identity, int contentHash, long payload, boolean late, @Nullable Row next) {}

  /**
   * A row of {@code rejected_events}.
   *
   * @param identity 0 if the job could not read it
   * @param next another reject at the same offset
   */
  record Reject(long identity, String reason, @Nullable Reject next) {}

  private final OffsetRanges offsets;
  private final Map<Integer, Integer> firstIndexes = new HashMap<>();
  private final @Nullable Row[] rows;
  private final @Nullable Reject[] rejects;
  private final MarkedHashes identities;

  /** Reads the rows and the rejects. */
  StoredSlice(ClickHouseClient clickHouse, AuditScope slice) {
    offsets = slice.offsets();
    int size = 0;
    for (Map.Entry<Integer, Range> range : offsets.ranges().entrySet()) {
      firstIndexes.put(range.getKey(), size);
      size += (int) (range.getValue().to() - range.getValue().from());
    }
    rows = new Row[size];
    rejects = new Reject[size];
    LongStream.Builder hashes = LongStream.builder();
    PayloadBlocks.limit(clickHouse, slice.query("normalized_events WHERE ${in_range}"))
        .binaryRows(slice.query(ROWS), in -> hashes.add(readRow(in).identity()));
    clickHouse.binaryRows(slice.query(REJECTS), this::readReject);
    identities = new MarkedHashes(hashes.build());
  }

  /** Removes and returns the rows at an offset. */
  @Nullable Row takeRows(int partition, long offset) {
    int index = indexOf(partition, offset);
    Row row = rows[index];
    rows[index] = null;
    return row;
  }

  @Nullable Reject rejectsAt(int partition, long offset) {
    return rejects[indexOf(partition, offset)];
  }

  /** Returns whether an identity has a row anywhere in the slice. */
  boolean hasRowOf(long identity) {
    return identities.contains(identity);
  }

  private Row readRow(DataInputStream in) throws IOException {
    int index = readIndex(in);
    Row row =
        new Row(
            RowBinary.readLong(in),
            (int) RowBinary.readLong(in),
            RowBinary.readLong(in),
            in.readBoolean(),
            rows[index]);
    rows[index] = row;
    return row;
  }

  private void readReject(DataInputStream in) throws IOException {
    int index = readIndex(in);
    rejects[index] =
        new Reject(RowBinary.readLong(in), RowBinary.readString(in).intern(), rejects[index]);
  }

  private int readIndex(DataInputStream in) throws IOException {
    int partition = (int) RowBinary.readLong(in);
    long offset = RowBinary.readLong(in);
    if (!offsets.contains(partition, offset)) {
      // If a streamed query fails, ClickHouse appends its error to the rows.
      throw new IOException("the query failed after its first rows; see ClickHouse's log");
    }
    return indexOf(partition, offset);
  }

  private int indexOf(int partition, long offset) {
    return firstIndexes.get(partition) + (int) (offset - offsets.ranges().get(partition).from());
  }
}
