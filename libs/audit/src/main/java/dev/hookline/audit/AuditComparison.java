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

/**
 * Compares the log with the rows. It does no I/O. Add all records first, then rejects and rows in
 * any order, then read {@link #findings}. Holds about 180 bytes per record.
 */
public final class AuditComparison {

  /** How many examples of each field are kept. */
  static final int EXAMPLES_PER_FIELD = 5;

  /** An event that was rejected for one of these reasons still has a row. */
  private static final Set<String> BESIDE_A_ROW =
      Set.of(RejectReason.IDENTITY_CONFLICT.wireName(), RejectReason.WINDOW_EXPIRED.wireName());

  private final OffsetRanges cut;
  private final Map<IdentityHash, Tally> identities = new HashMap<>();

  /** By partition and {@link #index}; null where an offset has no record. */
  private final Map<Integer, List<Place>> places = new HashMap<>();

  private final List<AuditReport.Example> examples = new ArrayList<>();
  private final Map<String, Integer> examplesOf = new HashMap<>();
  private final Map<Integer, BitSet> rejectedPlaces = new HashMap<>();
  private long undecodable;
  private long rows;
  private long late;
  private long invented;
  private long payloadMismatch;
  private long expired;

  /**
   * What was found.
   *
   * @param accepted different identities in the log; a record that holds none counts as one
   * @param rejected records that are in rejected_events instead of a row, or beside one as the
   *     second body of an identity
   * @param late rows that are marked as late
   * @param rows rows that readers see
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
   * One record of the log: its identity (null if unreadable), the SHA-256 of its body in four
   * parts, and the first 8 bytes of that of the payload to be stored (0 if none).
   */
  private record Place(IdentityHash identity, long a, long b, long c, long d, long payload) {
    static final Place UNREADABLE = new Place(null, 0, 0, 0, 0, 0);

    String body() {
      return HexFormat.of()
          .formatHex(ByteBuffer.allocate(32).putLong(a).putLong(b).putLong(c).putLong(d).array());
    }
  }

  /** The counts of one identity. Mutable. */
  private static final class Tally {
    private final int partition;
    private final long offset;
    private int rows;
    private int physicalRows;
    private int records;
    private int rejected;

    Tally(int partition, long offset) {
      this.partition = partition;
      this.offset = offset;
    }
  }

  /**
   * A comparison.
   *
   * @param cut the offsets that are compared; rows of other offsets are not
   */
  public AuditComparison(OffsetRanges cut) {
    this.cut = cut;
  }

  /** What is compared. */
  OffsetRanges cut() {
    return cut;
  }

  /**
   * Adds a record of the log.
   *
   * @param partition where it is
   * @param offset where it is
   * @param record as RecordCodec has read it, which computes the hash of the body again; not kept
   */
  public void record(int partition, long offset, WebhookRecord record) {
    IdentityHash hash = IdentityHash.of(record.identity().toString());
    identities.computeIfAbsent(hash, h -> new Tally(partition, offset)).records++;
    ByteBuffer body = ByteBuffer.wrap(HexFormat.of().parseHex(record.contentHash()));
    place(
        partition,
        offset,
        new Place(
            hash,
            body.getLong(),
            body.getLong(),
            body.getLong(),
            body.getLong(),
            shortened(StoredPayload.hashOf(record))));
  }

  /**
   * Adds a record whose identity cannot be read.
   *
   * @param partition where it is
   * @param offset where it is
   */
  public void undecodableRecord(int partition, long offset) {
    undecodable++;
    place(partition, offset, Place.UNREADABLE);
  }

  private void place(int partition, long offset, Place place) {
    List<Place> known = places.computeIfAbsent(partition, p -> new ArrayList<>());
    int index = index(partition, offset);
    while (known.size() <= index) {
      known.add(null);
    }
    known.set(index, place);
  }

  private int index(int partition, long offset) {
    return Math.toIntExact(offset - cut.ranges().get(partition).from());
  }

  private BitSet rejectedIn(int partition) {
    return rejectedPlaces.computeIfAbsent(partition, p -> new BitSet());
  }

  private static long shortened(String hash) {
    return hash.isEmpty() ? 0 : HexFormat.fromHexDigitsToLong(hash, 0, 16);
  }

  /**
   * Adds a row of rejected_events. It is ignored if its record is outside the cut.
   *
   * @param partition where its record is
   * @param offset where its record is
   * @param identity what it says; may be an identity's text or nothing of use
   * @param reason why
   */
  public void reject(int partition, long offset, String identity, String reason) {
    if (!cut.contains(partition, offset)) {
      return;
    }
    if (reason.equals(RejectReason.WINDOW_EXPIRED.wireName())) {
      expired++;
      example("expired", identity + " at " + at(partition, offset) + ": its window was removed");
      return;
    }
    boolean first = !rejectedIn(partition).get(index(partition, offset));
    rejectedIn(partition).set(index(partition, offset));
    Place place = placeAt(partition, offset);
    if (!first || BESIDE_A_ROW.contains(reason) || place == null || place.identity() == null) {
      return;
    }
    // A reject accounts only for the record at its offset, not for others of the same identity.
    // After the topic was recreated, another event may be at that offset: it is not accounted for.
    if (identity.startsWith(":") || IdentityHash.of(identity).equals(place.identity())) {
      identities.get(place.identity()).rejected++;
    }
  }

  /**
   * Adds a row that readers see. It is ignored if its record is outside the cut.
   *
   * @param row not null
   */
  public void row(EventRow row) {
    if (!cut.contains(row.partition(), row.offset())) {
      return;
    }
    rows++;
    late += row.late() ? 1 : 0;
    Tally tally = identities.get(IdentityHash.of(row.identity()));
    if (tally == null) {
      invented(row, "no record has this identity");
    } else {
      tally.rows++;
    }
  }

  /**
   * Adds a row that readers see, whose record is outside the cut but whose identity is inside it.
   * Either retention has removed the record of the first delivery, or the row is a duplicate.
   *
   * @param row not null
   */
  public void rowElsewhere(EventRow row) {
    Tally tally = identities.get(IdentityHash.of(row.identity()));
    if (tally != null && !cut.contains(row.partition(), row.offset())) {
      tally.rows++;
    }
  }

  /**
   * Adds a row whose partition or offset does not exist in the log, even at its current end.
   *
   * @param row not null
   */
  public void rowFromNowhere(EventRow row) {
    invented(row, "the log has no such offset");
  }

  private void invented(EventRow row, String why) {
    invented++;
    example("invented", row.identity() + " at " + row.place() + ": " + why);
  }

  /**
   * Adds a row that is stored in the table, whether or not readers see it.
   *
   * @param row not null
   */
  public void physicalRow(EventRow row) {
    Tally tally = identities.get(IdentityHash.of(row.identity()));
    if (tally == null || !cut.contains(row.partition(), row.offset())) {
      return;
    }
    tally.physicalRows++;
    String fault = fault(row, placeAt(row.partition(), row.offset()));
    if (!fault.isEmpty()) {
      payloadMismatch++;
      example("payload_mismatch", row.identity() + " at " + row.place() + ": " + fault);
    }
  }

  /** Adds a stored row from outside the cut whose identity also has a stored row inside it. */
  void physicalRowElsewhere(EventRow row) {
    Tally tally = identities.get(IdentityHash.of(row.identity()));
    if (tally != null) {
      tally.physicalRows++;
      example("physical_duplicates", row.identity() + " is also stored for " + row.place());
    }
  }

  private static String fault(EventRow row, Place place) {
    if (place == null) {
      return "there is no record there";
    }
    if (!IdentityHash.of(row.identity()).equals(place.identity())) {
      return "the record there is another event's";
    }
    if (!place.body().equals(row.contentHash())) {
      return "the row has hash " + row.contentHash() + ", the record " + place.body();
    }

    return place.payload() == shortened(row.payloadHash())
        ? ""
        : "the row's payload is not the record's";
  }

  /**
   * Identities that have neither a row nor a reject so far, in the format of {@link
   * dev.hookline.schema.AuditQueries#rowsOf}. Their rows may be outside the cut. Pass such rows to
   * {@link #rowElsewhere}.
   *
   * @param limit how many at most
   * @return 32 hex digits each
   */
  List<String> missing(int limit) {
    return identities.entrySet().stream()
        .filter(entry -> isLost(entry.getValue()))
        .limit(limit)
        .map(entry -> entry.getKey().hex())
        .toList();
  }

  /**
   * The findings. Call it after everything was added.
   *
   * @return never null
   */
  public Findings findings() {
    long lost = 0;
    long duplicates = 0;
    long physicalDuplicates = 0;
    for (Tally tally : identities.values()) {
      if (isLost(tally)) {
        lost++;
        example("lost", "the event at " + at(tally.partition, tally.offset));
      }
      if (tally.rows > 1) {
        duplicates++;
        example(
            "duplicates",
            "the event at " + at(tally.partition, tally.offset) + " has " + tally.rows + " rows");
      }
      physicalDuplicates += Math.max(0, tally.physicalRows - 1);
    }
    return new Findings(
        identities.size() + undecodable,
        rejectedPlaces.values().stream().mapToLong(BitSet::cardinality).sum(),
        late,
        rows,
        lost + lostUndecodable(),
        invented,
        duplicates,
        payloadMismatch,
        physicalDuplicates,
        expired);
  }

  /**
   * Examples of what is wrong. Complete after {@link #findings}.
   *
   * @return at most five of each field
   */
  public List<AuditReport.Example> examples() {
    return List.copyOf(examples);
  }

  private long lostUndecodable() {
    long lost = 0;
    for (int partition : places.keySet()) {
      List<Place> known = places.get(partition);
      for (int index = 0; index < known.size(); index++) {
        if (Place.UNREADABLE.equals(known.get(index)) && !rejectedIn(partition).get(index)) {
          lost++;
          example(
              "lost",
              "the unreadable record at "
                  + at(partition, cut.ranges().get(partition).from() + index));
        }
      }
    }
    return lost;
  }

  private static boolean isLost(Tally tally) {
    return tally.rows == 0 && tally.rejected < tally.records;
  }

  private Place placeAt(int partition, long offset) {
    List<Place> known = places.getOrDefault(partition, List.of());
    int index = index(partition, offset);
    return index < known.size() ? known.get(index) : null;
  }

  private static String at(int partition, long offset) {
    return "partition " + partition + ", offset " + offset;
  }

  private void example(String field, String detail) {
    if (examplesOf.merge(field, 1, Integer::sum) <= EXAMPLES_PER_FIELD) {
      examples.add(new AuditReport.Example(field, detail));
    }
  }
}
