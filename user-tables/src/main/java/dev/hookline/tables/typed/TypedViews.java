package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The queries of a typed table's two views: {@code NAME} with a row for each event, and {@code
 * NAME_current} with a row for each object. Both run as a definer, because the stored table also
 * has the columns and rows that the file no longer shows.
 */
final class TypedViews {

  /** Every view with a definer starts like this, as views/v_events.sql explains. */
  private static final String GUARD = "WITH rowNumberInBlock() AS _no_predicate_rewrite ";

  private static final String EVENTS =
      "SELECT ${columns} FROM ${table} AS _stored FINAL WHERE ${types}";

  /**
   * ClickHouse moves a reader's condition before LIMIT BY only if it is about the key, so a
   * condition never brings an old state back. ORDER BY separate columns needs a quarter of the CPU
   * of argMax, and it spills to the disk before a long history reaches the analyst's memory limit.
   */
  private static final String CURRENT =
      """
      SELECT ${columns} FROM (
          SELECT * FROM ${table} AS _stored FINAL ${deletions} WHERE ${conditions}
          ORDER BY org, ${key}, ${newest_first} LIMIT 1 BY org, ${key}
          SETTINGS do_not_merge_across_partitions_select_final = 1,
              max_bytes_before_external_sort = 1000000000, max_bytes_ratio_before_external_sort = 0) AS _stored
      WHERE NOT ${deletes}""";

  /**
   * A deleting event often has only the id. Without a version it cannot be ranked among the other
   * rows, so it removes all rows up to its time.
   */
  private static final String DELETIONS_WITHOUT_VERSION =
      """
      LEFT JOIN (
          SELECT org AS deleted_org, ${deleted_key}, toNullable(max(event_time)) AS deleted_at FROM ${table} FINAL
          WHERE ${deletes} AND isNull(${version}) GROUP BY ALL) AS _deleted
      ON org = deleted_org AND ${same_key}""";

  private final TypedTable table;
  private final String storedTable;

  TypedViews(String database, TypedTable table) {
    this.table = table;
    this.storedTable = database + "." + table.storedName();
  }

  String events() {
    return GUARD + complete(Sql.of(EVENTS)).with("types", table.typeCondition()).text();
  }

  String current() {
    TypedTable.StateRule rule = table.state();
    List<String> key = rule.key().stream().map(this::storedName).toList();
    List<String> conditions = new ArrayList<>();
    key.forEach(column -> conditions.add("isNotNull(" + column + ")"));
    boolean hasDeletions = !rule.version().isEmpty() && !rule.deletedBy().isEmpty();
    if (hasDeletions) {
      // If the version is a time, it says when the state began, however late its event came.
      TypedColumn version = table.shownColumn(rule.version());
      String time =
          version.type().startsWith("DateTime")
              ? "least(event_time, ifNull(%s, event_time))".formatted(version.storedName())
              : "event_time";
      conditions.add("ifNull(" + time + " > deleted_at, true)");
    }
    conditions.add(table.typeCondition());
    return GUARD
        + complete(
                Sql.of(CURRENT)
                    .with("deletions", hasDeletions ? deletionsWithoutVersion(key) : "")
                    .with("key", String.join(", ", key)))
            .with("deletes", deletes())
            .with("conditions", String.join(" AND ", conditions))
            .with("newest_first", String.join(" DESC, ", ranks()) + " DESC")
            .text();
  }

  /** Returns what makes a row newer than another, the most important first. NULL ranks lowest. */
  private List<String> ranks() {
    List<String> ranks = new ArrayList<>();
    if (!table.state().version().isEmpty()) {
      ranks.add(storedName(table.state().version()));
    }
    ranks.add("event_time");
    if (!table.state().deletedBy().isEmpty()) {
      ranks.add(deletes());
    }
    if (!table.types().isEmpty()) {
      ranks.add("indexOf(%s, event_type)".formatted(Literals.of(table.types())));
    }
    ranks.addAll(List.of("received_at", "event_id"));
    if (table.hasOtherSources()) {
      ranks.add(table.rowSource());
    }
    return ranks;
  }

  private String deletes() {
    List<String> types = table.state().deletedBy();
    return types.isEmpty() ? "false" : "(event_type IN %s)".formatted(Literals.of(types));
  }

  private String deletionsWithoutVersion(List<String> key) {
    return Sql.of(DELETIONS_WITHOUT_VERSION)
        .with("deleted_key", join(key, "%s AS deleted_%<s", ", "))
        .with("same_key", join(key, "%s = deleted_%<s", " AND "))
        .with("version", storedName(table.state().version()))
        .text();
  }

  private Sql complete(Sql query) {
    List<String> columns = new ArrayList<>(TypedTableFile.EVENT_COLUMNS);
    // A file of 0.4.0 may have a column of this name.
    if (table.sources().size() > 1
        && table.shownColumns().stream().noneMatch(column -> column.name().equals("source"))) {
      columns.add(table.rowSource().replace("other_source", "_stored.other_source") + " AS source");
    }
    for (TypedColumn column : table.shownColumns()) {
      columns.add("_stored.%s AS `%s`".formatted(column.storedName(), column.name()));
    }
    return query.with("columns", String.join(", ", columns)).with("table", storedTable);
  }

  private String storedName(String column) {
    return table.shownColumn(column).storedName();
  }

  private static String join(List<String> names, String format, String separator) {
    return names.stream().map(format::formatted).collect(Collectors.joining(separator));
  }
}
