package dev.hookline.maintenance.rebuild;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.schema.objects.BufferedInserts;
import dev.hookline.schema.objects.ObjectTable;
import dev.hookline.schema.objects.RowBinary;
import dev.hookline.schema.objects.StoredEvent;
import dev.hookline.schema.objects.StoredEvents;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The staging tables of one rebuild: one for each table of objects, and one that lists the events
 * that were scanned. Their names are never used again. So a statement of an earlier rebuild fails
 * once they are dropped, and cannot act on half-filled ones. Not thread-safe.
 */
final class Staging {

  private static final String ANY_PREFIX = "rebuild_[0-9a-f]{12}_";
  private static final String IDENTITY = "sipHash64(org, source, event_id)";

  /** As in the migrations: on a full disk, an insert must fail. */
  private static final String SETTINGS =
      "SETTINGS min_free_disk_bytes_to_perform_insert = 268435456";

  private final ClickHouseClient writer;
  private final Map<ObjectType, ObjectTable> tables;
  private final String prefix = "rebuild_" + UUID.randomUUID().toString().substring(24) + "_";
  private final String events;
  private final BufferedInserts inserts;

  Staging(ClickHouseClient writer, Map<ObjectType, ObjectTable> tables) {
    this.writer = writer;
    this.tables = tables;
    this.events = staged("events");
    this.inserts = new BufferedInserts(writer);
  }

  /** Drops what other rebuilds have staged, whether they were killed or still run. */
  void create() {
    drop(ANY_PREFIX);
    // A mutation that reads a dropped table would be retried for ever.
    run(
        "KILL MUTATION WHERE database = '%s' AND match(command, '%s')"
            .formatted(writer.database(), ANY_PREFIX));
    run(
        """
        CREATE TABLE %1$s ENGINE = MergeTree ORDER BY (toYYYYMM(payload_time), %2$s) %3$s
        EMPTY AS SELECT %2$s, true AS was_read FROM normalized_events"""
            .formatted(events, StoredEvents.KEY, SETTINGS));
    for (ObjectTable table : tables.values()) {
      run(
          "CREATE TABLE %s ENGINE = ReplacingMergeTree(version) ORDER BY (%s) %s EMPTY AS SELECT %s FROM %s"
              .formatted(
                  staged(table.name()), table.key(), SETTINGS, table.columns(), table.name()));
    }
  }

  /** Stages an event and its objects. They are in the tables after {@link #flush}. */
  void add(StoredEvent event) {
    inserts.add(
        events,
        row -> {
          List.of(
                  event.org(),
                  event.source(),
                  event.eventType(),
                  event.payloadTime(),
                  event.eventId())
              .forEach(value -> RowBinary.write(value, row));
          RowBinary.write(event.objects().isPresent(), row);
        });
    for (ModelObject object : event.objects().orElse(List.of())) {
      ObjectTable table = tables.get(ObjectTypes.of(object));
      inserts.add(staged(table.name()), row -> table.write(object, row));
    }
  }

  void flush() {
    inserts.flush();
  }

  /** Returns a filter for {@link StoredEvents}: the events that were not scanned yet. */
  String isNew(String page) {
    return "%1$s NOT IN (SELECT %1$s FROM %2$s WHERE %3$s)".formatted(IDENTITY, events, page);
  }

  /** Counts the rows that readers see and that {@link #deleteOutdated} would delete. */
  long countOutdated(ObjectTable table) {
    return Long.parseLong(
        run("SELECT count() FROM %s FINAL WHERE %s".formatted(table.name(), isOutdated(table))));
  }

  /** Inserts the successors of outdated rows, so that readers see them once those are deleted. */
  void publishSuccessors(ObjectTable table) {
    publish(
        table,
        "(%1$s) IN (SELECT %1$s FROM %2$s FINAL WHERE %3$s)"
            .formatted(table.key(), table.name(), isOutdated(table)));
  }

  void deleteOutdated(ObjectTable table) {
    Replicas.delete(writer, table.name(), isOutdated(table));
  }

  /** Inserts all staged rows into their table, and empties the staging table. */
  void publish(ObjectTable table) {
    String staged = staged(table.name());
    if (!run("SELECT count() FROM " + staged).equals("0")) {
      publish(table, "true");
      run("TRUNCATE TABLE " + staged);
    }
  }

  private void publish(ObjectTable table, String condition) {
    run(
        "INSERT INTO %1$s (%2$s, ingest_block) SELECT %2$s, (SELECT generateUUIDv7()) FROM %3$s FINAL WHERE %4$s"
            .formatted(table.name(), table.columns(), staged(table.name()), condition));
  }

  /** Returns false if a later rebuild has dropped the tables. */
  boolean exists() {
    return names(prefix).size() == tables.size() + 1;
  }

  void drop() {
    drop(prefix);
  }

  private void drop(String pattern) {
    names(pattern).forEach(name -> run("DROP TABLE IF EXISTS " + name + " SYNC"));
  }

  private List<String> names(String pattern) {
    return run("SELECT name FROM system.tables WHERE database = currentDatabase() AND match(name, '^%s')"
            .formatted(pattern))
        .lines()
        .toList();
  }

  /** A row is outdated if its event's payload was read, and no staged row equals it. */
  private String isOutdated(ObjectTable table) {
    // As text, because the hash of a NULL is NULL.
    String content = "sipHash64(toString(tuple(" + table.columns() + ")))";
    return "%1$s IN (SELECT %1$s FROM %2$s WHERE was_read) AND %3$s NOT IN (SELECT %3$s FROM %4$s)"
        .formatted(IDENTITY, events, content, staged(table.name()));
  }

  private String staged(String table) {
    return writer.database() + "." + prefix + table;
  }

  private String run(String sql) {
    return writer.text(sql, "TSV").strip();
  }
}
