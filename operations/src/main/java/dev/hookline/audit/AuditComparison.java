package dev.hookline.audit;

import dev.hookline.audit.AuditEntry.Kind;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares Kafka records with ClickHouse rows. Add all records first, then rejects and rows in any
 * order, then read {@link #findings}. Not thread-safe.
 *
 * <p>Memory use is bounded, because the entries are grouped in temporary files. A first pass groups
 * them by Kafka offset, to compare each stored row with its record. A second pass groups them by
 * event identity, to count lost and duplicate events.
 */
public final class AuditComparison implements AutoCloseable {

  /** The number of examples that are kept for each kind of difference. */
  static final int EXAMPLES_PER_FIELD = 5;

  private record Example(AuditEntry entry, String detail) {}

  private static final Comparator<Example> BY_POSITION =
      Comparator.<Example>comparingInt(example -> example.entry.partition())
          .thenComparingLong(example -> example.entry.offset());

  private final OffsetRanges offsets;
  private final GroupedRows<AuditEntry> byOffset = new GroupedRows<>(AuditEntry::read);
  private final GroupedRows<AuditEntry> byIdentity = new GroupedRows<>(AuditEntry::read);
  private final Map<String, List<Example>> examples = new HashMap<>();
  private long accepted;
  private long rejected;
  private long late;
  private long rows;
  private long lost;
  private long invented;
  private long duplicates;
  private long payloadMismatch;
  private long physicalDuplicates;
  private long expired;

  /** The Kafka record at one offset, and whether it was rejected. */
  private static final class OffsetState {
    @Nullable AuditEntry record;
    boolean isRejected;
  }

  /** The number of records, rejects and rows that have one identity. */
  private static final class IdentityCounts {
    final String identity;
    @Nullable AuditEntry firstRecord;
    long records;
    long rejected;
    long rows;
    long rowsOutsideRange;
    long physicalRows;

    IdentityCounts(String identity) {
      this.identity = identity;
    }

    void add(AuditEntry entry) {
      switch (entry.kind()) {
        case RECORD, UNDECODABLE_RECORD -> firstRecord = records++ == 0 ? entry : firstRecord;
        case REJECT -> rejected++;
        case ROW -> rows++;
        case ROW_OUTSIDE_RANGE -> rowsOutsideRange++;
        case PHYSICAL_ROW, PHYSICAL_ROW_OUTSIDE_RANGE -> physicalRows++;
      }
    }

    boolean isLost() {
      return rows + rowsOutsideRange == 0 && rejected < records;
    }

    /**
     * Returns the number of rows with this identity, inside and outside the audited offsets.
     * Returns 0 if all of its audited records were rejected and none has a row.
     */
    long allRows() {
      return rows == 0 && rejected == records ? 0 : rows + rowsOutsideRange;
    }
  }

  /**
   * Creates a comparison of the records at these offsets. A row at another offset still counts if
   * it is passed to {@link #rowOutsideRange} or {@link #rowAtUnknownOffset}.
   */
  public AuditComparison(OffsetRanges offsets) {
    this.offsets = offsets;
  }

  /** Adds a Kafka record that was decoded successfully. */
  public void record(int partition, long offset, WebhookRecord record) {
    String identity = record.identity().toString();
    String payload = hashPrefix(StoredPayload.hashOf(record));
    addByOffset(
        new AuditEntry(Kind.RECORD, partition, offset, identity, record.contentHash(), payload));
    byIdentity.add(identity, new AuditEntry(Kind.RECORD, partition, offset));
  }

  /** Adds a record whose identity cannot be read. */
  public void undecodableRecord(int partition, long offset) {
    accepted++;
    addByOffset(new AuditEntry(Kind.UNDECODABLE_RECORD, partition, offset));
  }

  /**
   * Adds a row of {@code rejected_events}, unless its record is outside the offset ranges.
   *
   * @param identity the identity in the row, which may be incomplete
   */
  public void reject(int partition, long offset, String identity, String reason) {
    if (!offsets.contains(partition, offset)) {
      return;
    }
    AuditEntry reject = new AuditEntry(Kind.REJECT, partition, offset, identity, "", reason);
    if (reason.equals(RejectReason.WINDOW_EXPIRED.wireName())) {
      expired++;
      example("expired", identity, reject, "its window was removed");
    } else {
      addByOffset(reject);
    }
  }

  /** Adds a row as read with {@code FINAL}, unless its offset is outside the audited ranges. */
  public void row(EventRow row) {
    if (offsets.contains(row.partition(), row.offset())) {
      rows++;
      late += row.late() ? 1 : 0;
      addByIdentity(Kind.ROW, row);
    }
  }

  /**
   * Adds a row, as read with {@code FINAL}, whose offset is outside the audited ranges. It matters
   * only if an audited record has the same identity: the row then shows that this event is not
   * lost, or that it is stored twice.
   */
  public void rowOutsideRange(EventRow row) {
    if (!offsets.contains(row.partition(), row.offset())) {
      addByIdentity(Kind.ROW_OUTSIDE_RANGE, row);
    }
  }

  /** Counts a row as {@code invented}, because Kafka has no such partition or offset. */
  public void rowAtUnknownOffset(EventRow row) {
    invented++;
    AuditEntry entry = new AuditEntry(Kind.ROW, row.partition(), row.offset());
    example("invented", row.identity(), entry, "the log has no such offset");
  }

  /** Adds a row as read without {@code FINAL}, so that unmerged duplicates are found too. */
  public void physicalRow(EventRow row) {
    if (offsets.contains(row.partition(), row.offset())) {
      addByOffset(
          new AuditEntry(
              Kind.PHYSICAL_ROW,
              row.partition(),
              row.offset(),
              row.identity(),
              row.contentHash(),
              hashPrefix(row.payloadHash())));
    }
  }

  /**
   * Adds a duplicate row, as read without {@code FINAL}, from outside the audited ranges. The same
   * event must also have a row inside them.
   */
  void physicalRowOutsideRange(EventRow row) {
    addByIdentity(Kind.PHYSICAL_ROW_OUTSIDE_RANGE, row);
  }

  /**
   * Returns up to {@code limit} identities that have neither a row nor a reject. Call it after all
   * rejects and rows within the offset ranges were added. If these identities have rows at other
   * offsets, pass those to {@link #rowOutsideRange}.
   */
  List<String> missing(int limit) {
    compareOffsets();
    List<String> missing = new ArrayList<>();
    byIdentity.fold(
        IdentityCounts::new,
        IdentityCounts::add,
        counts -> {
          if (counts.isLost() && missing.size() < limit) {
            missing.add(counts.identity);
          }
        });
    return missing;
  }

  /** Finishes the comparison, and returns its counts. Call it after everything was added. */
  public EventFindings findings() {
    compareOffsets();
    try (byIdentity) {
      byIdentity.fold(IdentityCounts::new, this::compareWithIdentity, this::countIdentity);
    }
    return new EventFindings(
        accepted,
        rejected,
        late,
        rows,
        lost,
        invented,
        duplicates,
        payloadMismatch,
        physicalDuplicates,
        expired);
  }

  /**
   * Returns, for each kind of difference, the five examples with the lowest offsets. Call {@link
   * #findings} first.
   */
  public List<AuditReport.Example> examples() {
    return Stream.of(
            "expired", "invented", "payload_mismatch", "physical_duplicates", "lost", "duplicates")
        .flatMap(
            field ->
                examples.getOrDefault(field, List.of()).stream()
                    .map(example -> new AuditReport.Example(field, example.detail)))
        .toList();
  }

  @Override
  public void close() {
    byOffset.close();
    byIdentity.close();
  }

  private void addByOffset(AuditEntry entry) {
    byOffset.add(entry.partition() + ":" + entry.offset(), entry);
  }

  private void addByIdentity(Kind kind, EventRow row) {
    byIdentity.add(row.identity(), new AuditEntry(kind, row.partition(), row.offset()));
  }

  /**
   * Truncates a hex hash to its first 8 bytes. Shorter markers such as {@code erased} are
   * unchanged.
   */
  private static String hashPrefix(String hash) {
    return hash.substring(0, Math.min(hash.length(), 16));
  }

  private void compareOffsets() {
    try (byOffset) {
      byOffset.fold(position -> new OffsetState(), this::compareWithRecord, this::countOffset);
    }
  }

  private void compareWithRecord(OffsetState state, AuditEntry entry) {
    AuditEntry record = state.record;
    if (entry.kind() == Kind.PHYSICAL_ROW) {
      String mismatch = mismatch(entry, record);
      byIdentity.add(
          entry.identity(),
          new AuditEntry(Kind.PHYSICAL_ROW, entry.partition(), entry.offset(), "", "", mismatch));
    } else if (entry.kind() != Kind.REJECT) {
      state.record = entry;
    } else if (!state.isRejected) {
      state.isRejected = true;
      rejected++;
      if (record != null && accountsFor(entry, record)) {
        byIdentity.add(
            record.identity(), new AuditEntry(Kind.REJECT, entry.partition(), entry.offset()));
      }
    }
  }

  /**
   * Returns whether a reject explains why the Kafka record at its offset has no row. It does not if
   * it belongs to another event, which can happen after the topic was recreated. Nor does it if its
   * reason is a conflict, because the first event with that identity must still have a row.
   */
  private static boolean accountsFor(AuditEntry reject, AuditEntry record) {
    return record.kind() == Kind.RECORD
        && !reject.detail().equals(RejectReason.IDENTITY_CONFLICT.wireName())
        && (reject.identity().startsWith(":") || reject.identity().equals(record.identity()));
  }

  private static String mismatch(AuditEntry row, @Nullable AuditEntry record) {
    if (record == null) {
      return "Kafka has no record at this offset";
    }
    if (!row.identity().equals(record.identity())) {
      return "the Kafka record at this offset belongs to a different event";
    }
    if (!row.contentHash().equals(record.contentHash())) {
      return "the row has hash " + row.contentHash() + ", the record " + record.contentHash();
    }
    String payload = row.detail();
    return payload.equals("expired") || payload.equals("erased") || payload.equals(record.detail())
        ? ""
        : "the stored payload differs from the body of the Kafka record";
  }

  private void countOffset(OffsetState state) {
    AuditEntry record = state.record;
    if (record != null && record.kind() == Kind.UNDECODABLE_RECORD && !state.isRejected) {
      lost++;
      example("lost", record, "the unreadable record at " + record.position());
    }
  }

  private void compareWithIdentity(IdentityCounts counts, AuditEntry entry) {
    counts.add(entry);
    if (counts.records == 0) {
      if (entry.kind() == Kind.ROW) {
        invented++;
        example("invented", counts.identity, entry, "no record has this identity");
      }
    } else if (entry.kind() == Kind.PHYSICAL_ROW && !entry.detail().isEmpty()) {
      payloadMismatch++;
      example("payload_mismatch", counts.identity, entry, entry.detail());
    } else if (entry.kind() == Kind.PHYSICAL_ROW_OUTSIDE_RANGE) {
      example(
          "physical_duplicates",
          entry,
          counts.identity + " is also stored for " + entry.position());
    }
  }

  private void countIdentity(IdentityCounts counts) {
    AuditEntry record = counts.firstRecord;
    if (record == null) {
      return;
    }
    accepted++;
    physicalDuplicates += Math.max(0, counts.physicalRows - 1);
    if (counts.isLost()) {
      lost++;
      example("lost", record, "the event at " + record.position());
    } else if (counts.allRows() > 1) {
      duplicates++;
      String detail = "the event at " + record.position() + " has " + counts.allRows() + " rows";
      example("duplicates", record, detail);
    }
  }

  private void example(String field, String identity, AuditEntry entry, String reason) {
    example(field, entry, identity + " at " + entry.position() + ": " + reason);
  }

  private void example(String field, AuditEntry entry, String detail) {
    List<Example> kept = examples.computeIfAbsent(field, name -> new ArrayList<>());
    kept.add(new Example(entry, detail));
    kept.sort(BY_POSITION);
    if (kept.size() > EXAMPLES_PER_FIELD) {
      kept.remove(EXAMPLES_PER_FIELD);
    }
  }
}
