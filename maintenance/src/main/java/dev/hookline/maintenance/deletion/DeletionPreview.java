package dev.hookline.maintenance.deletion;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.DeletedRows.Columns;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.Schema;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.tables.UserTables;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a deletion would remove. It finds the rows by the same conditions as the sweep.
 *
 * @param draft the record to add
 * @param computedTables the current states, rollups and derived tables that read a changed table
 * @param copies the tables of the work database, which a deletion does not change
 * @param remaining the organisation's other events
 * @param withoutPayload the events that a condition has seen without their payload
 * @param unknownIds the given ids that no selected event has
 */
public record DeletionPreview(
    Deletion draft,
    List<Events> events,
    long rejects,
    List<TableRows> tables,
    List<String> computedTables,
    List<String> copies,
    long remaining,
    long withoutPayload,
    List<String> unknownIds) {

  /** The selected events of one type, with the first and the last of their own times. */
  public record Events(String source, String type, long events, Instant first, Instant last) {}

  /**
   * The selected rows of a typed table.
   *
   * @param objects how many objects lose all their rows, and so leave the current state
   */
  public record TableRows(String table, long rows, long objects) {}

  /** Returns the number of selected events, without the rejected ones. */
  public long total() {
    return events.stream().mapToLong(Events::events).sum();
  }

  /** Returns whether the deletion would remove nothing. */
  public boolean isEmpty() {
    return events.isEmpty() && rejects == 0 && tables.isEmpty() && draft.events() == 0;
  }

  static DeletionPreview read(ClickHouseClient client, Selection selection, Deletion draft) {
    DeletedRows deleted = new DeletedRows(client.database(), List.of(draft));
    String selected = selection.scope() + " AND " + deleted.condition(Columns.EVENTS);
    List<Events> events =
        client.list(
            Sql.of(
                """
                SELECT source, event_type AS type, count() AS events, min(event_time) AS first, max(event_time) AS last
                FROM normalized_events FINAL WHERE %s GROUP BY source, type ORDER BY events DESC, source, type"""
                    .formatted(selected)),
            Events.class);
    List<TableRows> tables = new ArrayList<>();
    Set<String> changed = new HashSet<>();
    for (TypedTable table : TypedTables.list(client)) {
      TableRows rows = rowsOf(client, table, deleted);
      if (rows.rows() > 0) {
        tables.add(rows);
        changed.add(table.storedName());
      }
    }
    long rejects = count(client, "rejected_events FINAL WHERE " + deleted.rejects());
    if (rejects > 0) {
      changed.add("rejected_events");
    }
    if (!events.isEmpty()) {
      changed.addAll(List.of("normalized_events", "events_by_hour", "employee_metrics_hourly"));
    }
    if (draft.kind() == Deletion.Kind.ALL) {
      Schema.all().forEach(schema -> changed.addAll(schema.tables()));
    }
    String organisation = Selection.of(selection.org()).scope();
    long all = count(client, "normalized_events FINAL WHERE " + organisation);
    return new DeletionPreview(
        draft,
        events,
        rejects,
        tables,
        new UserTables(client).computedFrom(changed),
        WorkDatabase.objects(client).stream()
            .filter(object -> !object.engine().equals("View"))
            .map(object -> WorkDatabase.nameFor(client.database()) + "." + object.name())
            .toList(),
        all - events.stream().mapToLong(Events::events).sum(),
        selection.where().filter(where -> where.contains("payload")).isEmpty()
            ? 0
            : count(
                client,
                "normalized_events WHERE payload.null AND " + selection.filter("event_time")),
        unknownIds(client, selection));
  }

  private static TableRows rowsOf(ClickHouseClient client, TypedTable table, DeletedRows deleted) {
    Columns columns = new Columns(table.rowSource(), "event_time", "received_at");
    String selected = deleted.condition(columns);
    long rows = count(client, table.storedName() + " FINAL WHERE " + selected);
    if (rows == 0 || !table.hasKey()) {
      return new TableRows(table.name(), rows, 0);
    }
    // The values are converted to text, because the hash of a NULL is NULL.
    String key =
        table.state().key().stream()
            .map(name -> table.shownColumn(name).storedName())
            .collect(Collectors.joining(", ", "sipHash64(toString(tuple(org, ", ")))"));
    String objects =
        """
        (SELECT %1$s AS object FROM %2$s FINAL WHERE object IN (SELECT %1$s FROM %2$s FINAL WHERE %3$s)
        GROUP BY object HAVING min(%3$s))"""
            .formatted(key, table.storedName(), selected);
    return new TableRows(table.name(), rows, count(client, objects));
  }

  private static List<String> unknownIds(ClickHouseClient client, Selection selection) {
    List<String> unknown = new ArrayList<>(selection.ids());
    for (String table : unknown.isEmpty() ? List.<String>of() : List.of("normalized", "rejected")) {
      String found =
          "SELECT arrayJoin([event_id, concat(org, ':', source, ':', event_id)]) FROM %s_events WHERE %s"
              .formatted(
                  table, selection.filter(table.equals("rejected") ? "received_at" : "event_time"));
      unknown.removeAll(client.strings(Sql.of(found)));
    }
    return unknown;
  }

  private static long count(ClickHouseClient client, String from) {
    return client.one(Sql.of("SELECT count() FROM " + from), Long.class);
  }
}
