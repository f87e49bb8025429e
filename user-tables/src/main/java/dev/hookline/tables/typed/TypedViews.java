package dev.hookline.tables.typed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The SQL of what a typed table shows. The stored table also has the columns and rows that the file
 * no longer has.
 */
public final class TypedViews {
  /** Every view with a definer starts like this, as views/v_events.sql explains. */
  public static final String GUARD = "WITH rowNumberInBlock() AS _no_predicate_rewrite ";

  /** A part of {@link #events} that the views of earlier releases lack. */
  static final String IGNORED_INDEXES = "ignore_data_skipping_indices";

  private static final String BRANCH =
      "SELECT %s FROM %s.%s AS _stored FINAL WHERE _stored.payload_time %s 0 AND %s";

  /** Copies of a row can differ in the time of receipt, and in each column of the file. */
  private static final String EVENTS =
      """
      SELECT * FROM (%s UNION ALL SELECT * FROM (%s
          SETTINGS use_skip_indexes_if_final_exact_mode = 0, %s = 'by_receipt%s'))""";

  private TypedViews() {}

  /** Returns the query with a row for each event. Its two branches are those of v_events.sql. */
  public static String events(String database, TypedTable table) {
    return EVENTS.formatted(
        branch(database, table, columns(table), "="),
        branch(database, table, columns(table), "!="),
        IGNORED_INDEXES,
        table.shownColumns().stream()
            .map(column -> ", by_" + column.storedName())
            .collect(Collectors.joining()));
  }

  /**
   * Like {@link #events(String, TypedTable)}, with {@code org} and the given {@link #columns}. A
   * filter on {@code event_time} reaches the sorting key here, so a strict bound must be a
   * DateTime64, and a user's condition must be hidden in {@code identity}.
   */
  public static String events(String database, TypedTable table, Map<String, String> columns) {
    Map<String, String> byKey = new LinkedHashMap<>(columns);
    byKey.replace("event_time", "_stored.event_time", "_stored.payload_time");
    return "SELECT * FROM (%s UNION ALL %s)"
        .formatted(branch(database, table, byKey, "!="), branch(database, table, columns, "="));
  }

  private static String branch(
      String database, TypedTable table, Map<String, String> columns, String operator) {
    StringJoiner list = new StringJoiner(", ").add("org");
    columns.forEach((name, value) -> list.add("%s AS `%s`".formatted(value, name)));
    return BRANCH.formatted(
        list, database, table.storedName(), operator, table.typeCondition("_stored.action"));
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
