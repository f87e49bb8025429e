package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Origin;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.schema.objects.ObjectTable;
import dev.hookline.schema.objects.StoredEvent;
import dev.hookline.schema.objects.StoredEventReader;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Derives the objects, such as pull requests, from the stored payloads again, and compares them
 * with the object tables. A stored row is correct if the event recorded as its origin produces
 * exactly this row, and no audited event produces a higher version.
 *
 * <p>Call {@link #readTables}, wait until the job has stored the events behind the rows just read,
 * and then call {@link #compare} once. Not thread-safe.
 */
public final class ObjectComparison implements AutoCloseable {

  /** Where a row comes from. */
  private enum Side {
    /** Read from an object table. */
    STORED,
    /** Derived from an audited event. */
    AUDITED,
    /** Derived from an event after the audited offsets, so it need not be stored yet. */
    LATER,
    /**
     * Marks an event whose objects cannot be verified: its payload is missing, unreadable or
     * erased.
     */
    UNREAD
  }

  private static final List<Side> SIDES = List.of(Side.values());

  /** An SQL condition that skips the events of custom sources, which never produce objects. */
  private static final String MAY_HAVE_OBJECTS =
      "NOT startsWith(source, '" + CustomSources.PREFIX + "')";

  /**
   * One version of an object, as written to the temporary files.
   *
   * @param label the event's identity if rows are grouped by object; the object's table and key if
   *     rows are grouped by event
   */
  private record Row(Side side, String label, long version, long checksum)
      implements GroupedRows.Row {
    static Row read(DataInput in) throws IOException {
      return new Row(
          SIDES.get(in.readByte()), GroupedRows.readText(in), in.readLong(), in.readLong());
    }

    @Override
    public void write(DataOutput out) throws IOException {
      out.writeByte(SIDES.indexOf(side));
      GroupedRows.writeText(out, label);
      out.writeLong(version);
      out.writeLong(checksum);
    }
  }

  private final ClickHouseClient clickHouse;
  private final Optional<OffsetRanges> offsets;
  private final boolean partial;
  private final Consumer<String> progress;
  private final Map<ObjectType, ObjectTable> tables;
  private final Map<String, TableComparison> compared = new LinkedHashMap<>();
  private final GroupedRows<Row> byObject = new GroupedRows<>(Row::read);
  private final GroupedRows<Row> byEvent = new GroupedRows<>(Row::read);
  private long events;

  /** Compares the object tables with all stored events. The job must not be writing. */
  public static List<ObjectFindings> ofIdleJob(ClickHouseClient clickHouse) {
    try (var comparison = new ObjectComparison(clickHouse, Optional.empty(), false, step -> {})) {
      comparison.readTables();
      return comparison.compare();
    }
  }

  /**
   * Derives the objects from the events within the offsets, and checks that each is stored in the
   * derived version or a newer one. It looks the objects up by key, and does not compare their
   * content.
   */
  static List<ObjectFindings> byKeys(ClickHouseClient clickHouse, OffsetRanges offsets) {
    try (var comparison =
        new ObjectComparison(clickHouse, Optional.of(offsets), true, step -> {})) {
      return comparison.compare(page -> offsets.containsSql());
    }
  }

  /**
   * Prepares a comparison.
   *
   * @param offsets objects of events after these offsets need not be stored yet
   * @param partial whether to compare only the events within the offsets, and their rows
   */
  ObjectComparison(
      ClickHouseClient clickHouse,
      Optional<OffsetRanges> offsets,
      boolean partial,
      Consumer<String> progress) {
    this.clickHouse = clickHouse;
    this.offsets = offsets;
    this.partial = partial;
    this.progress = progress;
    this.tables = ObjectTable.all(clickHouse);
    tables.values().forEach(table -> compared.put(table.name(), new TableComparison(table)));
  }

  void readTables() {
    Sql condition = Sql.of(isAudited("true")).bindAll(parameters());
    for (ObjectTable table : tables.values()) {
      progress.accept("reading " + table.name());
      table.readDigests(clickHouse, condition, row -> add(table, Side.STORED, row));
    }
  }

  List<ObjectFindings> compare() {
    return compare(this::isAudited);
  }

  private List<ObjectFindings> compare(UnaryOperator<String> filter) {
    new StoredEventReader(clickHouse)
        .read(page -> filter.apply(page) + " AND " + MAY_HAVE_OBJECTS, parameters(), this::add);
    progress.accept("comparing objects");
    byObject.fold(ObjectRows::new, ObjectRows::add, this::compareObject);
    compared.values().forEach(TableComparison::lookUp);
    byEvent.fold(UnmatchedRows::new, UnmatchedRows::add, rows -> {});
    return compared.values().stream().map(table -> table.findings).toList();
  }

  /**
   * Returns an SQL condition for the rows that belong to an audited event. In a full audit, that is
   * every row. A partial audit selects the rows by their event's identity, because a filter on
   * offsets would hide a duplicate at another offset from {@code FINAL}.
   *
   * @param page an SQL condition for the batch of events that is being read
   */
  private String isAudited(String page) {
    String condition =
        """
        sipHash64(org, source, event_id) IN (
            SELECT sipHash64(org, source, event_id) FROM normalized_events WHERE %s AND %s)""";
    return partial ? condition.formatted(page, offsets.orElseThrow().containsSql()) : "true";
  }

  private Map<String, Object> parameters() {
    return offsets.map(OffsetRanges::parameters).orElse(Map.of());
  }

  private void add(StoredEvent event) {
    if (++events % 1_000 == 0) {
      progress.accept("making the objects of " + events + " events");
    }
    if (event.objects().isEmpty()) {
      byEvent.add(event.identity(), new Row(Side.UNREAD, "", 0, 0));
      return;
    }
    Side side = offsets.isPresent() && isAfter(offsets.get(), event) ? Side.LATER : Side.AUDITED;
    for (ModelObject object : event.objects().get()) {
      ObjectTable table = tables.get(ObjectTypes.of(object));
      add(table, side, table.digest(object));
    }
  }

  private static boolean isAfter(OffsetRanges offsets, StoredEvent event) {
    OffsetRanges.Range range = offsets.ranges().get(event.partition());
    return offsets.isTopic(event.topicId()) && (range == null || event.offset() >= range.to());
  }

  private void add(ObjectTable table, Side side, ObjectTable.Digest row) {
    Origin origin = row.origin();
    String event = origin.org() + ":" + origin.source() + ":" + origin.eventId();
    if (row.isErased()) {
      // Skip the comparison: an erasure updates the payload and the row separately, and may change
      // where a text is truncated.
      byEvent.add(event, new Row(Side.UNREAD, "", 0, 0));
    }
    byObject.add(
        table.name() + " " + row.key(), new Row(side, event, origin.version(), row.checksum()));
  }

  private void compareObject(ObjectRows rows) {
    String object = rows.object;
    Row stored = rows.stored;
    Row newest = rows.newest;
    if (stored == null && newest == null) {
      return;
    }
    TableComparison table = tableOf(object);
    String key = keyOf(object);
    table.findings.addObject();
    if (stored == null && partial) {
      table.lookUpLater(key, newest);
    } else if (stored == null || (newest != null && isOlder(stored.version(), newest))) {
      table.addMissingVersion(key, newest);
    } else if (!rows.storedRowMatches) {
      byEvent.add(stored.label(), new Row(Side.STORED, object, stored.version(), 0));
    }
  }

  private TableComparison tableOf(String object) {
    return compared.get(object.substring(0, object.indexOf(' ')));
  }

  private static String keyOf(String object) {
    return object.substring(object.indexOf(' ') + 1);
  }

  private static boolean isOlder(long version, Row than) {
    return Long.compareUnsigned(version, than.version()) < 0;
  }

  @Override
  public void close() {
    byObject.close();
    byEvent.close();
  }

  /**
   * Counts the stored object rows that could not be derived again from their origin event; there is
   * one instance for each event. The rows count as unverified if the event has an {@link
   * Side#UNREAD} marker, which must be added first, and as differing otherwise.
   */
  private final class UnmatchedRows {
    final String event;
    boolean isUnread;

    UnmatchedRows(String event) {
      this.event = event;
    }

    void add(Row row) {
      if (row.side() == Side.UNREAD) {
        isUnread = true;
      } else if (isUnread) {
        tableOf(row.label()).findings.addUnverified();
      } else {
        String text =
            "has a row that event " + event + " does not produce, or that event is not stored";
        tableOf(row.label()).findings.addDifference(keyOf(row.label()), text);
      }
    }
  }

  /** The stored row and the derived versions of one object. The stored row must be added first. */
  private static final class ObjectRows {
    final String object;
    @Nullable Row stored;
    @Nullable Row newest;

    /** Whether an event produces exactly the stored row. */
    boolean storedRowMatches;

    ObjectRows(String object) {
      this.object = object;
    }

    void add(Row row) {
      if (row.side() == Side.STORED) {
        stored = row;
        return;
      }
      storedRowMatches |=
          stored != null
              && stored.equals(new Row(Side.STORED, row.label(), row.version(), row.checksum()));
      if (row.side() == Side.AUDITED && (newest == null || isOlder(newest.version(), row))) {
        newest = row;
      }
    }
  }

  /**
   * Compares one object table. A partial audit reads only the rows of the audited events, so an
   * object can seem to be missing although another event has stored it. Before reporting such
   * objects, this class looks them up by key, in batches.
   */
  private final class TableComparison {
    final ObjectTable table;
    final ObjectFindings findings;
    final Map<String, Row> pendingLookups = new HashMap<>();
    int pendingLength;

    TableComparison(ObjectTable table) {
      this.table = table;
      this.findings = new ObjectFindings(table.name());
    }

    void addMissingVersion(String key, Row newest) {
      findings.addDifference(
          key, "lacks version " + newest.version() + " of event " + newest.label());
    }

    void lookUpLater(String key, Row newest) {
      int length = Sql.encodedLength("[" + key + "]"); // also covers a separating comma
      if (pendingLength + length > Sql.MAX_VALUE_LENGTH) {
        lookUp();
      }
      pendingLookups.put(key, newest);
      pendingLength += length;
    }

    void lookUp() {
      if (pendingLookups.isEmpty()) {
        return;
      }
      table.readDigests(
          clickHouse,
          table.hasKeyIn(pendingLookups.keySet()),
          row ->
              pendingLookups.computeIfPresent(
                  row.key(),
                  (key, newest) -> isOlder(row.origin().version(), newest) ? newest : null));
      pendingLookups.forEach(this::addMissingVersion);
      pendingLookups.clear();
      pendingLength = 0;
    }
  }
}
