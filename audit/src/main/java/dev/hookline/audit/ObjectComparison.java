package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Origin;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.objects.ObjectTable;
import dev.hookline.schema.objects.StoredEvent;
import dev.hookline.schema.objects.StoredEventReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Derives the objects, such as pull requests, from the stored payloads again, and compares them
 * with the object tables. A stored row is correct if the event recorded as its origin produces
 * exactly this row, and no audited event produces a higher version.
 *
 * <p>It keeps a hash of each stored row, and marks it when an event produces that row. Any other
 * object of an event is looked up by its key, and should have a newer version. For new records it
 * makes only these lookups, and so does not compare the content. Call {@link #run} once.
 */
public final class ObjectComparison {
  /**
   * Each needs up to 48 bytes. With more stored rows, the events are compared in several passes.
   */
  static final int ROWS_PER_PASS = 2_000_000;

  private static final int MAX_PENDING_KEYS = 20_000;

  /**
   * Selects rows by their event's identity, because a filter on offsets would hide a duplicate at
   * another offset from {@code FINAL}.
   */
  private static final String IS_AUDITED =
      """
      sipHash64(org, source, event_id) IN (
          SELECT sipHash64(org, source, event_id) FROM normalized_events WHERE %s AND %s)""";

  private final ClickHouseClient clickHouse;
  private final Optional<OffsetRanges> offsets;
  private final AuditScope.Kind kind;
  private final Consumer<String> progress;
  private final Map<ObjectType, ObjectTable> tables;
  private final Map<ObjectTable, ObjectFindings> findings = new LinkedHashMap<>();

  /** The newest version of each object that is still to be looked up, by table and key. */
  private final Map<ObjectTable, Map<String, Origin>> pending = new HashMap<>();

  /** The stored rows of this pass. A row is marked once its event has produced it. */
  private MarkedHashes rows = new MarkedHashes(LongStream.empty());

  /** The events of those rows. One is marked if its payload is missing, unreadable or erased. */
  private MarkedHashes origins = rows;

  private long events;

  /** Takes the offsets after which an event's objects need not be stored yet. */
  ObjectComparison(
      ClickHouseClient clickHouse,
      Optional<OffsetRanges> offsets,
      AuditScope.Kind kind,
      Consumer<String> progress) {
    this.clickHouse = clickHouse;
    this.offsets = offsets;
    this.kind = kind;
    this.progress = progress;
    this.tables = ObjectTable.all(clickHouse);
    tables.values().forEach(table -> findings.put(table, new ObjectFindings(table.name())));
  }

  /** Compares the object tables with all stored events. The job must not be writing. */
  public static List<ObjectFindings> ofIdleJob(ClickHouseClient clickHouse) {
    return new ObjectComparison(clickHouse, Optional.empty(), AuditScope.Kind.FULL, step -> {})
        .run(ROWS_PER_PASS, () -> {});
  }

  /**
   * Compares the tables.
   *
   * @param awaitEvents waits until the job has stored the events behind the rows that were just
   *     read
   */
  List<ObjectFindings> run(int rowsPerPass, Runnable awaitEvents) {
    if (kind == AuditScope.Kind.NEW) {
      deriveObjects(page -> offsets.orElseThrow().containsSql());
      return List.copyOf(findings.values());
    }
    long passes = 1 + countStoredRows() / rowsPerPass;
    for (long pass = 0; pass < passes; pass++) {
      String inPass = "sipHash64(org, source, event_id) % " + passes + " = " + pass + " AND ";
      Sql stored = Sql.of(inPass + isAudited("true")).bindAll(parameters());
      readStoredRows(stored);
      awaitEvents.run();
      deriveObjects(page -> inPass + isAudited(page));
      if (!rows.isAllMarked()) {
        tables.values().forEach(table -> explainUnmarkedRows(table, stored));
      }
    }
    return List.copyOf(findings.values());
  }

  private long countStoredRows() {
    String count =
        "SELECT ifNull(sum(total_rows), 0) FROM system.tables WHERE database = currentDatabase() AND name IN {tables:Array(String)}";
    return clickHouse.one(
        Sql.of(count).bind("tables", tables.values().stream().map(ObjectTable::name).toList()),
        Long.class);
  }

  /** Takes an SQL condition for the batch of events that is being read. */
  private String isAudited(String page) {
    return kind == AuditScope.Kind.FULL
        ? "true"
        : IS_AUDITED.formatted(page, offsets.orElseThrow().containsSql());
  }

  private Map<String, Object> parameters() {
    return offsets.map(OffsetRanges::parameters).orElse(Map.of());
  }

  private void readStoredRows(Sql condition) {
    LongStream.Builder rowHashes = LongStream.builder();
    LongStream.Builder originHashes = LongStream.builder();
    LongStream.Builder erased = LongStream.builder();
    for (ObjectTable table : tables.values()) {
      progress.accept("reading " + table.name());
      table.readDigests(
          clickHouse,
          condition,
          row -> {
            findings.get(table).addObject();
            rowHashes.add(hash(table, row));
            long origin = MarkedHashes.hash(eventOf(row.origin()));
            originHashes.add(origin);
            if (row.isErased()) {
              erased.add(origin);
            }
          });
    }
    rows = new MarkedHashes(rowHashes.build());
    origins = new MarkedHashes(originHashes.build());
    erased.build().forEach(origins::mark);
  }

  private void deriveObjects(UnaryOperator<String> filter) {
    new StoredEventReader(clickHouse).read(filter, parameters(), this::compare);
    pending.keySet().forEach(this::lookUp);
  }

  private void compare(StoredEvent event) {
    if (++events % 1_000 == 0) {
      progress.accept("making the objects of " + events + " events");
    }
    boolean isUnverifiable = event.objects().isEmpty();
    for (ModelObject object : event.objects().orElse(List.of())) {
      ObjectTable table = tables.get(ObjectTypes.of(object));
      ObjectTable.Digest row = table.digest(object);
      // An erasure updates the payload and the row separately, and may change where a text is cut.
      isUnverifiable |= row.isErased();
      if (!rows.mark(hash(table, row)) && !isLater(event)) {
        Map<String, Origin> keys = pending.computeIfAbsent(table, any -> new HashMap<>());
        keys.merge(row.key(), row.origin(), (old, next) -> isOlder(old, next) ? next : old);
        if (keys.size() == MAX_PENDING_KEYS) {
          lookUp(table);
        }
      }
    }
    if (isUnverifiable) {
      origins.mark(MarkedHashes.hash(event.identity()));
    }
  }

  private boolean isLater(StoredEvent event) {
    if (offsets.isEmpty() || !offsets.get().isTopic(event.topicId())) {
      return false;
    }
    Range range = offsets.get().ranges().get(event.partition());
    return range == null || event.offset() >= range.to();
  }

  /** Looks up a table's pending keys, in as few queries as the size of a parameter allows. */
  private void lookUp(ObjectTable table) {
    Map<String, Origin> batch = new HashMap<>();
    int length = 0;
    for (Map.Entry<String, Origin> object : new TreeMap<>(pending.get(table)).entrySet()) {
      int keyLength = Sql.encodedLength("[" + object.getKey() + "]"); // also covers a comma
      if (length + keyLength > Sql.MAX_VALUE_LENGTH) {
        requireVersions(table, batch);
        batch = new HashMap<>();
        length = 0;
      }
      batch.put(object.getKey(), object.getValue());
      length += keyLength;
    }
    if (!batch.isEmpty()) {
      requireVersions(table, batch);
    }
    pending.get(table).clear();
  }

  private void requireVersions(ObjectTable table, Map<String, Origin> newest) {
    Map<String, ObjectTable.Digest> stored = new HashMap<>();
    table.readDigests(
        clickHouse, table.hasKeyIn(newest.keySet()), row -> stored.put(row.key(), row));
    ObjectFindings found = findings.get(table);
    newest.forEach(
        (key, origin) -> {
          ObjectTable.Digest row = stored.get(key);
          if (found.differs(key)) {
            return;
          }
          if (row == null || (kind != AuditScope.Kind.FULL && !rows.contains(hash(table, row)))) {
            found.addObject();
          }
          if (row == null || isOlder(row.origin(), origin)) {
            found.addDifference(
                key, "lacks version " + origin.version() + " of event " + eventOf(origin));
          }
        });
  }

  private void explainUnmarkedRows(ObjectTable table, Sql condition) {
    ObjectFindings found = findings.get(table);
    // The objects of a source with a cut-off outlive their events.
    DeletedRows cutOffs = DeletedRows.read(clickHouse).of(Deletion.Kind.BEFORE);
    table.readDigests(
        clickHouse,
        condition,
        row -> {
          if (!rows.isUnmarked(hash(table, row)) || found.differs(row.key())) {
            return;
          }
          String event = eventOf(row.origin());
          if (origins.isUnmarked(MarkedHashes.hash(event))
              && !cutOffs.concerns(row.origin().org(), row.origin().source())) {
            found.addDifference(
                row.key(),
                "has a row that event " + event + " does not produce, or that event is not stored");
          } else {
            found.addUnverified();
          }
        });
  }

  private static long hash(ObjectTable table, ObjectTable.Digest row) {
    return MarkedHashes.hash(table.name() + row.key() + row.checksum());
  }

  private static String eventOf(Origin origin) {
    return origin.org() + ":" + origin.source() + ":" + origin.eventId();
  }

  private static boolean isOlder(Origin origin, Origin than) {
    return Long.compareUnsigned(origin.version(), than.version()) < 0;
  }
}
