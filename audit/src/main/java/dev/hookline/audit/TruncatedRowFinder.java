package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.Headers;
import dev.hookline.provider.json.Text;
import dev.hookline.schema.objects.RowBinary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * Finds the stored events and rejects whose records Kafka has lost through log truncation. The log
 * then either ends before their offsets, or has different records at those offsets.
 */
public final class TruncatedRowFinder {

  /**
   * The SQL for {@link Row#hash}, which identifies a row by columns that an erasure never changes.
   */
  public static final String HASH_SQL =
      "hex(sipHash64(topic_id, kafka_partition, kafka_offset, event_id, received_at, payload_size))";

  private static final String ROWS =
      """
      SELECT ${hash} AS hash, kafka_offset AS offset, false AS is_reject,
          concat(org, ':', source, ':', event_id) AS key, received_at, toUInt64(0) AS size
      FROM normalized_events WHERE ${in_range}
      UNION ALL
      SELECT ${hash}, kafka_offset, true, event_id, received_at, payload_size
      FROM rejected_events WHERE ${in_range}""";

  /**
   * A stored event or reject.
   *
   * @param key the Kafka key of an event's record; for a reject, only its event id
   * @param receivedAt the epoch if it is unknown
   * @param size the size of the record's value; 0 if it is unknown
   */
  public record Row(
      String hash, long offset, boolean isReject, String key, Instant receivedAt, long size) {

    private boolean belongsTo(ConsumerRecord<byte[], byte[]> record) {
      byte[] bytes = isReject ? record.key() : WebhookLog.keyOf(record);
      String recordKey = bytes == null ? "" : Text.ofUtf8(bytes);
      return (isReject ? recordKey.contains(key) : recordKey.equals(key))
          && (size == 0 || size == record.serializedValueSize())
          && (!hasTime() || receivedAt.toEpochMilli() == receivedMillis(record));
    }

    private boolean isOlderThan(ConsumerRecord<byte[], byte[]> record) {
      return hasTime() && receivedAt.toEpochMilli() < receivedMillis(record);
    }

    private boolean hasTime() {
      return receivedAt.isAfter(Instant.EPOCH);
    }
  }

  private TruncatedRowFinder() {}

  /**
   * Returns the rows of one partition whose records Kafka has lost, sorted by offset. It holds all
   * rows of the range in memory.
   *
   * @param topic the topic's id and current offsets
   * @param range the offsets to search; it must not begin before the partition's first offset, but
   *     may extend past its end
   */
  public static List<Row> find(
      ClickHouseClient clickHouse, WebhookLog log, OffsetRanges topic, int partition, Range range) {
    OffsetRanges offsets = new OffsetRanges(topic.topicId(), Map.of(partition, range));
    Sql sql = Sql.of(ROWS).with("hash", HASH_SQL).with("in_range", offsets.containsSql());
    Map<Long, List<Row>> byOffset = new HashMap<>();
    clickHouse.binaryRows(
        sql.bindAll(offsets.parameters()),
        in -> {
          Row row = RowBinary.read(Row.class, in);
          byOffset.computeIfAbsent(row.offset(), at -> new ArrayList<>(1)).add(row);
        });
    long end = Math.min(range.to(), topic.ranges().get(partition).to());
    if (range.from() < end) {
      log.read(
          new OffsetRanges(Map.of(partition, new Range(range.from(), end))),
          record ->
              byOffset.computeIfPresent(record.offset(), (at, rows) -> replaced(rows, record)),
          read -> {});
    }
    return byOffset.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(Row::offset))
        .toList();
  }

  /**
   * Returns the rows at this record's offset that were written for a different record, which Kafka
   * lost in a truncation. If the record has a row of its own, another event at its offset counts
   * only if it was received earlier, because a truncation cannot explain a later one.
   */
  private static List<Row> replaced(List<Row> rows, ConsumerRecord<byte[], byte[]> record) {
    List<Row> others = new ArrayList<>(rows);
    if (others.removeIf(row -> row.belongsTo(record))) {
      others.removeIf(row -> !row.isReject() && !row.isOlderThan(record));
    }
    return others;
  }

  private static long receivedMillis(ConsumerRecord<byte[], byte[]> record) {
    Header header = record.headers().lastHeader(Headers.RECEIVED_AT);
    try {
      return header == null || header.value() == null
          ? 0
          : Long.parseLong(Text.ofUtf8(header.value()));
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
