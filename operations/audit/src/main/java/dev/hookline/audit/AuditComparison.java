package dev.hookline.audit;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares Kafka records with ClickHouse rows. It does no I/O. Add all records first, then rejects
 * and rows in any order, then read {@link #findings}. Holds about 180 bytes per record.
 */
public final class AuditComparison {

  /** How many examples of each field are kept. */
  static final int EXAMPLES_PER_FIELD = 5;

  /** An event that was rejected for one of these reasons still has a row. */
  private static final Set<String> REASONS_WITH_ROW =
      Set.of(RejectReason.IDENTITY_CONFLICT.wireName(), RejectReason.WINDOW_EXPIRED.wireName());

  private final OffsetRanges offsets;
  private final Map<IdentityHash, IdentityCounts> identities = new HashMap<>();

  /** By partition and {@link #index}; null if an offset has no record. */
  private final Map<Integer, List<@Nullable RecordDigest>> digests = new HashMap<>();

  private final List<AuditReport.Example> examples = new ArrayList<>();
  private final Map<String, Integer> exampleCounts = new HashMap<>();
  private final Map<Integer, BitSet> rejectedOffsets = new HashMap<>();
  private long undecodable;
  private long rows;
  private long late;
  private long invented;
  private long payloadMismatch;
  private long expired;

  /**
   * The counts that the comparison produces.
   *
   * @param accepted distinct identities in the topic; each undecodable record counts as one
   *     identity
   * @param rejected records in rejected_events, except for expired windows. A record that repeats
   *     an identity with a different body is included, although that identity has a row
   * @param late rows that are marked as late
   * @param rows rows after deduplication
   * @param lost identities in the log with neither a row nor a reject
   * @param invented rows whose identity is not in the log
   * @param duplicates identities with more than one row
   * @param payloadMismatch physical rows whose content hash differs from that of their record
   * @param physicalDuplicates physical rows beyond the first of each identity
   * @param expired on-time events whose window's state was already removed
   */
  public record Findings(
      long accepted,
      long rejected,
      long late,
      long rows,
      long lost,
      long invented,
      long duplicates,
      long payloadMismatch,
      long physicalDuplicates,
      long expired) {}

  /**
   * The hashes of one Kafka record. The identity is null if the record is undecodable. The fields a
   * to d hold the SHA-256 of the body. The field payload holds the first 8 bytes of the expected
   * payload's SHA-256, or 0 if no payload is stored.
   */
  private record RecordDigest(
      @Nullable IdentityHash identity, long a, long b, long c, long d, long payload) {
    static final RecordDigest UNREADABLE = new RecordDigest(null, 0, 0, 0, 0, 0);

    String body() {
      return HexFormat.of()
          .formatHex(ByteBuffer.allocate(32).putLong(a).putLong(b).putLong(c).putLong(d).array());
    }
  }

  /** The counts of one identity. Mutable. */
  private static final class IdentityCounts {
    private final int partition;
    private final long offset;
    private int rows;
    private int physicalRows;
    private int records;
    private int rejected;

    IdentityCounts(int partition, long offset) {
      this.partition = partition;
      this.offset = offset;
    }
  }

  /** Creates a comparison that ignores rows outside these offsets. */
  public AuditComparison(OffsetRanges offsets) {
    this.offsets = offsets;
  }

  /** Adds a record of the topic. {@code RecordCodec} has already verified its content hash. */
  public void record(int partition, long offset, WebhookRecord record) {
    IdentityHash hash = IdentityHash.of(record.identity().toString());
    identities.computeIfAbsent(hash, h -> new IdentityCounts(partition, offset)).records++;
    ByteBuffer body = ByteBuffer.wrap(HexFormat.of().parseHex(record.contentHash()));
    putDigest(
        partition,
        offset,
        new RecordDigest(
            hash,
            body.getLong(),
            body.getLong(),
            body.getLong(),
            body.getLong(),
            hashPrefix(StoredPayload.hashOf(record))));
  }

  /** Adds a record whose identity cannot be read. */
  public void undecodableRecord(int partition, long offset) {
    undecodable++;
    putDigest(partition, offset, RecordDigest.UNREADABLE);
  }

  private void putDigest(int partition, long offset, RecordDigest digest) {
    List<@Nullable RecordDigest> known = digests.computeIfAbsent(partition, p -> new ArrayList<>());
    int index = index(partition, offset);
    while (known.size() <= index) {
      known.add(null);
    }
    known.set(index, digest);
  }

  private int index(int partition, long offset) {
    return Math.toIntExact(offset - offsets.ranges().get(partition).from());
  }

  private BitSet rejectedIn(int partition) {
    return rejectedOffsets.computeIfAbsent(partition, p -> new BitSet());
  }

  private static long hashPrefix(String hash) {
    return hash.isEmpty() ? 0 : HexFormat.fromHexDigitsToLong(hash, 0, 16);
  }

  /**
   * Adds a row of rejected_events, unless its record is outside the offset ranges.
   *
   * @param identity as the row states it; may be incomplete
   */
  public void reject(int partition, long offset, String identity, String reason) {
    if (!offsets.contains(partition, offset)) {
      return;
    }
    if (reason.equals(RejectReason.WINDOW_EXPIRED.wireName())) {
      expired++;
      example("expired", identity + " at " + at(partition, offset) + ": its window was removed");
      return;
    }
    boolean first = !rejectedIn(partition).get(index(partition, offset));
    rejectedIn(partition).set(index(partition, offset));
    RecordDigest digest = digestAt(partition, offset);
    if (!first
        || REASONS_WITH_ROW.contains(reason)
        || digest == null
        || digest.identity() == null) {
      return;
    }
    // A reject accounts only for the record at its offset, not for others of the same identity.
    // After the topic was recreated, another event may be at that offset: it is not accounted for.
    if (identity.startsWith(":") || IdentityHash.of(identity).equals(digest.identity())) {
      identities.get(digest.identity()).rejected++;
    }
  }

  /** Adds a deduplicated row. It is ignored if its record is outside the offset ranges. */
  public void row(EventRow row) {
    if (!offsets.contains(row.partition(), row.offset())) {
      return;
    }
    rows++;
    late += row.late() ? 1 : 0;
    IdentityCounts counts = identities.get(IdentityHash.of(row.identity()));
    if (counts == null) {
      invented(row, "no record has this identity");
    } else {
      counts.rows++;
    }
  }

  /**
   * Adds a deduplicated row from outside the offset ranges, for an identity that also occurs inside
   * the ranges. Either retention has removed the record of the first delivery, or the row is a
   * duplicate.
   */
  public void rowOutsideRange(EventRow row) {
    IdentityCounts counts = identities.get(IdentityHash.of(row.identity()));
    if (counts != null && !offsets.contains(row.partition(), row.offset())) {
      counts.rows++;
    }
  }

  /** Adds a row whose partition or offset does not exist in the log, even at its current end. */
  public void rowAtUnknownOffset(EventRow row) {
    invented(row, "the log has no such offset");
  }

  private void invented(EventRow row, String reason) {
    invented++;
    example("invented", row.identity() + " at " + row.position() + ": " + reason);
  }

  /** Adds a physical row, even if deduplication hides it from queries. */
  public void physicalRow(EventRow row) {
    IdentityCounts counts = identities.get(IdentityHash.of(row.identity()));
    if (counts == null || !offsets.contains(row.partition(), row.offset())) {
      return;
    }
    counts.physicalRows++;
    String mismatch = mismatch(row, digestAt(row.partition(), row.offset()));
    if (!mismatch.isEmpty()) {
      payloadMismatch++;
      example("payload_mismatch", row.identity() + " at " + row.position() + ": " + mismatch);
    }
  }

  /**
   * Adds a stored row from outside the offset ranges whose identity also has a stored row inside
   * the ranges.
   */
  void physicalRowOutsideRange(EventRow row) {
    IdentityCounts counts = identities.get(IdentityHash.of(row.identity()));
    if (counts != null) {
      counts.physicalRows++;
      example("physical_duplicates", row.identity() + " is also stored for " + row.position());
    }
  }

  private static String mismatch(EventRow row, @Nullable RecordDigest digest) {
    if (digest == null) {
      return "Kafka has no record at this offset";
    }
    if (!IdentityHash.of(row.identity()).equals(digest.identity())) {
      return "the Kafka record at this offset belongs to a different event";
    }
    if (!digest.body().equals(row.contentHash())) {
      return "the row has hash " + row.contentHash() + ", the record " + digest.body();
    }

    return row.payloadHash().equals("expired")
            || row.payloadHash().equals("erased")
            || digest.payload() == hashPrefix(row.payloadHash())
        ? ""
        : "the stored payload differs from the body of the Kafka record";
  }

  /**
   * Returns the identities that have neither a row nor a reject so far, in the format of {@link
   * AuditQueries#rowsWithIdentityHashes}. Their rows may be outside the offset ranges. Pass such
   * rows to {@link #rowOutsideRange}.
   *
   * @param limit the maximum number to return
   * @return 32 hex digits each
   */
  List<String> missing(int limit) {
    return identities.entrySet().stream()
        .filter(entry -> isLost(entry.getValue()))
        .limit(limit)
        .map(entry -> entry.getKey().hex())
        .toList();
  }

  /** Returns the findings. Call it after everything was added. */
  public Findings findings() {
    long lost = 0;
    long duplicates = 0;
    long physicalDuplicates = 0;
    for (IdentityCounts counts : identities.values()) {
      if (isLost(counts)) {
        lost++;
        example("lost", "the event at " + at(counts.partition, counts.offset));
      }
      if (counts.rows > 1) {
        duplicates++;
        example(
            "duplicates",
            "the event at "
                + at(counts.partition, counts.offset)
                + " has "
                + counts.rows
                + " rows");
      }
      physicalDuplicates += Math.max(0, counts.physicalRows - 1);
    }
    return new Findings(
        identities.size() + undecodable,
        rejectedOffsets.values().stream().mapToLong(BitSet::cardinality).sum(),
        late,
        rows,
        lost + lostUndecodable(),
        invented,
        duplicates,
        payloadMismatch,
        physicalDuplicates,
        expired);
  }

  /** Returns up to five examples for each field. Call {@link #findings} first. */
  public List<AuditReport.Example> examples() {
    return List.copyOf(examples);
  }

  private long lostUndecodable() {
    long lost = 0;
    for (int partition : digests.keySet()) {
      List<@Nullable RecordDigest> known = digests.get(partition);
      for (int index = 0; index < known.size(); index++) {
        if (RecordDigest.UNREADABLE.equals(known.get(index)) && !rejectedIn(partition).get(index)) {
          lost++;
          example(
              "lost",
              "the unreadable record at "
                  + at(partition, offsets.ranges().get(partition).from() + index));
        }
      }
    }
    return lost;
  }

  private static boolean isLost(IdentityCounts counts) {
    return counts.rows == 0 && counts.rejected < counts.records;
  }

  private @Nullable RecordDigest digestAt(int partition, long offset) {
    List<@Nullable RecordDigest> known = digests.getOrDefault(partition, List.of());
    int index = index(partition, offset);
    return index < known.size() ? known.get(index) : null;
  }

  private static String at(int partition, long offset) {
    return "partition " + partition + ", offset " + offset;
  }

  private void example(String field, String detail) {
    if (exampleCounts.merge(field, 1, Integer::sum) <= EXAMPLES_PER_FIELD) {
      examples.add(new AuditReport.Example(field, detail));
    }
  }
}
