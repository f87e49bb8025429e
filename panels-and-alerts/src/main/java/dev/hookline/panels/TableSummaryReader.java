package dev.hookline.panels;

import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.TableSummary.ColumnSummary;
import dev.hookline.panels.TableSummary.CurrentState;
import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.tables.typed.TypedViewInstaller;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Summarizes the typed and derived tables by counting their rows and NULLs, and reads a chart for
 * each rollup.
 */
public final class TableSummaryReader {

  /**
   * Counts the rows and NULLs of a typed table. It reads only the null masks, except for arrays.
   * FINAL need not merge across partitions, because all versions of a row are in the same one.
   */
  private static final String TYPED_COUNTS =
      """
      SELECT count() AS rows, countIf(NOT readable) AS unreadable, [${nulls}] AS nulls, countIf(${has_state}) AS states,
          greatest(0, dateDiff('second', max(received_at), now())) AS age
      FROM ${table} FINAL WHERE org = {org:String} AND ${types}
      SETTINGS do_not_merge_across_partitions_select_final = 1""";

  /**
   * Lists the derived tables with their columns and the age of their last refresh. Each refresh
   * recreates the view's inner table, so the query uses that table's age, which needs no grant on
   * {@code system.view_refreshes}.
   */
  private static final String DERIVED_TABLES =
      """
      WITH tables AS (SELECT name, uuid, engine, metadata_modification_time FROM system.tables WHERE database = {own:String})
      SELECT views.name AS name, names, types, greatest(0, now() - stored.metadata_modification_time) AS age
      FROM tables AS views
      JOIN (SELECT table, groupArray(name) AS names, groupArray(type) AS types
            FROM system.columns WHERE database = {own:String} GROUP BY table) AS columns ON columns.table = views.name
      JOIN tables AS stored ON stored.name = '.inner_id.' || toString(views.uuid)
      WHERE NOT startsWith(views.name, '_') ORDER BY name""";

  private static final String DERIVED_COUNTS =
      "SELECT count() AS _rows, array(* APPLY isNull APPLY sum) AS _nulls FROM {own:Identifier}.{table:Identifier}";

  /**
   * The warning for a table whose count failed. It omits ClickHouse's error, which may quote a
   * value.
   */
  private static final String NOT_COUNTED =
      "ClickHouse could not count the rows. If the table is broken, “hookline status” names it.";

  private final ClickHouseClient clickhouse;

  /** Creates a reader. The client must be that of ClickHouse's auditor user. */
  public TableSummaryReader(ClickHouseClient clickhouse) {
    this.clickhouse = clickhouse;
  }

  /**
   * Summarizes the typed tables, each followed by its rollups, and then the derived tables. For a
   * typed table, only the organisation's rows are counted.
   *
   * @param sources the organisation's configured sources. A typed table without rows of the
   *     organisation is included only if it reads one of these sources
   */
  public List<TableSummary> read(String org, Set<String> sources, PeopleVisibility people) {
    List<TableSummary> summaries = new ArrayList<>();
    List<String> shown = TypedViewInstaller.shown(clickhouse);
    for (TypedTable table : TypedTables.list(clickhouse)) {
      ResultRow counts =
          count(
              table
                  .complete(Sql.of(TYPED_COUNTS))
                  .with("nulls", nullCounts(table))
                  .with("has_state", hasState(table))
                  .bind("org", org));
      if (!counts.exists()
          || counts.number("rows") > 0
          || !Collections.disjoint(sources, table.sources())) {
        summaries.add(shown.contains(table.name()) ? typed(table, org, counts) : hidden(table));
        summaries.addAll(new RollupChartReader(clickhouse, org, people).read(table));
      }
    }
    ResultRow.query(clickhouse, Sql.of(DERIVED_TABLES).bind("own", ownDatabase()))
        .forEach(table -> summaries.add(derived(table)));
    return summaries;
  }

  /**
   * Returns an SQL condition that excludes deletion events from the NULL counts. Such events often
   * contain only an id, so their NULLs would obscure the ones that matter.
   */
  private static String hasState(TypedTable table) {
    return "NOT (" + table.deletionCondition() + ")";
  }

  private static String nullCounts(TypedTable table) {
    return table.shownColumns().stream()
        .map(
            column ->
                "countIf(${has_state} AND "
                    + (column.array()
                        ? "notEmpty(%s) AND %s = 0)"
                            .formatted(column.storedName(), column.valueCount())
                        : column.storedName() + ".null)"))
        .collect(Collectors.joining(", "));
  }

  private TableSummary typed(TypedTable table, String org, ResultRow counts) {
    String name = ownDatabase() + "." + table.name();
    if (!counts.exists()) {
      return new TableSummary(name, "Typed table.", NOT_COUNTED, "", List.of());
    }
    long rows = counts.number("rows");
    String about =
        ("Typed table: %s of %s%s. Each event from %s is a row, which also has org, event_id, event_type, event_time and received_at."
                + " A value is NULL if it is missing, does not fit the type, or was erased.")
            .formatted(
                Numbers.count(rows, "row"),
                org,
                rows == 0 ? "" : ", the newest received " + ago(counts),
                String.join(" and ", table.sources()));
    if (!table.state().deletedBy().isEmpty()) {
      about += " The NULLs of deletions are not counted.";
    }
    List<String> names = table.shownColumns().stream().map(TypedColumn::name).toList();
    List<String> types = table.shownColumns().stream().map(TypedColumn::displayType).toList();
    return new TableSummary(
        name,
        about,
        unreadable(counts),
        query(name, org),
        columns(names, types, counts.texts("nulls"), counts.number("states")),
        null,
        table.hasKey() ? currentState(name + TypedTable.CURRENT, table, org) : null);
  }

  private TableSummary hidden(TypedTable table) {
    String warning =
        "It has no file, so it is hidden, but still filled. To query it, put %s.yaml back and run “hookline migrate”."
            .formatted(table.name());
    return new TableSummary(
        ownDatabase() + "." + table.name(), "Typed table.", warning, "", List.of());
  }

  private static CurrentState currentState(String view, TypedTable table, String org) {
    return new CurrentState(
        "%s has only the latest state of each %s%s, instead of a row for each event."
            .formatted(
                view,
                String.join(" and ", table.state().key()),
                table.state().deletedBy().isEmpty() ? "" : " that is not deleted"),
        query(view, org));
  }

  private static String query(String view, String org) {
    return "SELECT * FROM %s WHERE org = %s LIMIT 10".formatted(view, Literals.of(org));
  }

  private TableSummary derived(ResultRow table) {
    String name = ownDatabase() + "." + table.text("name");
    ResultRow counts =
        count(Sql.of(DERIVED_COUNTS).bind("own", ownDatabase()).bind("table", table.text("name")));
    List<String> nulls = counts.texts("_nulls");
    if (nulls.size() != table.texts("names").size()) {
      return new TableSummary(name, "Derived table.", NOT_COUNTED, "", List.of());
    }
    String about =
        "Derived table: %s for all organisations, refreshed %s."
            .formatted(Numbers.count(counts.number("_rows"), "row"), ago(table));
    return new TableSummary(
        name,
        about,
        "",
        "SELECT * FROM " + name + " LIMIT 10",
        columns(table.texts("names"), table.texts("types"), nulls, counts.number("_rows")));
  }

  /**
   * Runs a counting query. Returns {@link ResultRow#MISSING} if it fails, so that one broken table
   * does not hide the others.
   */
  private ResultRow count(Sql query) {
    try {
      return new ResultRow(clickhouse.query(query).at("/data/0"));
    } catch (ClickHouseException e) {
      return ResultRow.MISSING;
    }
  }

  private String ownDatabase() {
    return clickhouse.database() + "_own";
  }

  static List<ColumnSummary> columns(
      List<String> names, List<String> types, List<String> nulls, long rows) {
    List<ColumnSummary> columns = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      long count = Long.parseLong(nulls.get(i));
      columns.add(new ColumnSummary(names.get(i), types.get(i), count, rows > 0 && count == rows));
    }
    columns.sort(Comparator.comparingLong(ColumnSummary::nulls).reversed());
    return columns;
  }

  private static String unreadable(ResultRow counts) {
    long payloads = counts.number("unreadable");
    return payloads == 0
        ? ""
        : Numbers.count(payloads, "payload")
            + " could not be read (expired, erased, never stored, malformed, or with an array of over 10,000 elements). Such a row lacks values.";
  }

  private static String ago(ResultRow row) {
    return Numbers.duration((double) row.number("age")) + " ago";
  }
}
