package dev.hookline.tables.typed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The SQL of what a typed table shows. The stored table also has the columns and rows that the file
 * no longer has.
 */
public final class TypedViews {
  /** Every view with a definer starts like this, as views/v_events.sql explains. */
  public static final String GUARD = "WITH rowNumberInBlock() AS _no_predicate_rewrite ";

  private static final String BRANCH =
      "SELECT %s FROM %s AS _stored FINAL WHERE _stored.payload_time %s 0 AND %s";

  private TypedViews() {}

  /** Returns the query with a row for each event. Its two branches are those of v_events.sql. */
  public static String events(String database, TypedTable table) {
    return events(database, table, columns(table));
  }

  /** Like {@link #events(String, TypedTable)}, with {@code org} and the given {@link #columns}. */
  public static String events(String database, TypedTable table, Map<String, String> columns) {
    StringJoiner list = new StringJoiner(", ").add("org");
    columns.forEach((name, value) -> list.add("%s AS `%s`".formatted(value, name)));
    String stored = database + "." + table.storedName();
    String types = table.typeCondition("_stored.action");
    return "SELECT * FROM (%s UNION ALL %s)"
        .formatted(
            BRANCH.formatted(
                list.toString().replace("_stored.event_time", "_stored.payload_time"),
                stored,
                "!=",
                types),
            BRANCH.formatted(list, stored, "=", types));
  }

  /**
   * Returns the columns between {@code org} and those of the file, each with its SQL on {@code
   * _stored}.
   */
  public static Map<String, String> eventColumns(TypedTable table) {
    Map<String, String> columns = new LinkedHashMap<>();
    for (String name : List.of("event_id", "event_type", "event_time", "received_at")) {
      columns.put(name, "_stored." + name);
    }
    if (table.sources().size() > 1) {
      columns.put("source", table.rowSource().replace("other_source", "_stored.other_source"));
    }
    // A file may use the last two names for its own columns.
    table.shownColumns().forEach(column -> columns.remove(column.name()));
    return columns;
  }

  /** Returns the {@link #eventColumns} and those of the file, in a new map. */
  public static Map<String, String> columns(TypedTable table) {
    Map<String, String> columns = eventColumns(table);
    table
        .shownColumns()
        .forEach(column -> columns.put(column.name(), "_stored." + column.storedName()));
    return columns;
  }
}
