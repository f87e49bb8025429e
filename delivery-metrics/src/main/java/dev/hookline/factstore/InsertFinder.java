package dev.hookline.factstore;

import dev.hookline.clients.changes.ErasureLabel;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.WorkflowRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the rows that were inserted into the object, catalog and fact tables between two {@link
 * InsertPosition positions}.
 */
final class InsertFinder {
  /**
   * A summary of the new rows of one table and repository. The repository id is 0 for a table
   * without a {@code repo_id} column.
   */
  record InsertedRows(
      InputTable<?> table, String org, RepositoryKey repository, long rows, ChangedIds ids) {}

  private record NewObjects(
      String table, String org, String source, long repository, long rows, Set<String> ids) {}

  private static final List<String> TABLES =
      Stream.concat(
              Stream.concat(ScopeMarks.FACT_TABLES.stream(), Stream.of("catalogs")),
              InputTable.ALL.stream().map(InputTable::name))
          .toList();

  private static final String POSITION =
      """
      SELECT now64(3) AS time, serverUUID() AS server, toInt64(now()) - uptime() AS server_start,
          CAST(groupArray((table, (parts, mutations, sweeps))), 'Map(String, Tuple(
              parts Array(Tuple(first_block Int64, last_block Int64)), mutations Int64, sweeps Map(String, Int64)))') AS tables
      FROM (
          SELECT table, arraySort(groupArrayIf(blocks, id = '')) AS parts,
              toInt64(groupBitXorIf(cityHash64(id, is_done), id != '' AND swept_from = '')) AS mutations,
              groupArrayIf((id, toInt64OrZero(swept_from)), swept_from != '' AND is_done) AS sweeps
          FROM (
              SELECT table, (min_block_number, max_block_number) AS blocks, '' AS id, 0 AS is_done, '' AS swept_from
              FROM system.parts
              WHERE database = currentDatabase() AND table IN {tables:Array(String)} AND active AND rows > 0
              UNION ALL
              SELECT table, (0, 0), mutation_id, is_done, %s
              FROM system.mutations WHERE database = currentDatabase() AND table IN {tables:Array(String)})
          GROUP BY table)"""
          .formatted(ErasureLabel.FIRST_BLOCK);

  private static final String NEW_OBJECTS =
      """
      SELECT '%s' AS table, org, source, %s AS repository, count() AS rows,
          groupUniqArrayArray(%d)(arrayMap(value -> toString(value), %s)) AS ids
      FROM %s GROUP BY org, source, repository""";

  /**
   * Finds the current project of each issue that has a new transition. The facts belong to
   * that project, whereas the transition may name a former one.
   */
  private static final String PROJECTS_OF_TRANSITIONS =
      """
      SELECT 'issues' AS table, org, source, repo_id AS repository, toUInt64(0) AS rows, groupUniqArray(%d)(toString(id)) AS ids
      FROM issues FINAL WHERE (org, source, id) IN (SELECT org, source, issue_id FROM %s)
      GROUP BY org, source, repo_id""";

  /**
   * Finds the deployment reports whose repository may have just become known. A report that names
   * no repository is matched to one by its commit, so it must be read again when that commit
   * arrives.
   */
  private static final String REPORTS_OF_COMMITS =
      """
      SELECT 'deployment_reports' AS table, org, source, toUInt64(0) AS repository, toUInt64(0) AS rows, groupUniqArray(%d)(%s) AS ids
      FROM (SELECT org, source, id FROM deployment_reports
            WHERE repository = '' AND left(commit, 7) IN (SELECT nullIf(left(%s, 7), '') FROM %s))
      GROUP BY org, source""";

  private static final String WRITTEN_BY_OTHERS =
      "SELECT DISTINCT org, scope AS name FROM %s AND toInt64(writer) <> {writer:Int64}";

  /**
   * Finds the scopes that still have facts of an issue that has moved to another project. A move
   * inserts no object for the old project, so the other queries miss its scope. This query checks
   * the issues with new rows in {@code issues} or {@code fact_issues}, because a fact for the old
   * project may be written after the move.
   */
  private static final String FORMER_PROJECTS =
      """
      WITH changed AS (SELECT org, source, id FROM %s UNION ALL SELECT org, source, id FROM %s)
      SELECT DISTINCT org, scope AS name FROM fact_issues FINAL
      WHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_issues WHERE (org, source, id) IN changed)
          AND (org, source, id, repo_id) NOT IN (
              SELECT org, source, id, repo_id FROM issues FINAL WHERE (org, source, id) IN changed)""";

  private final ClickHouseClient clickHouse;

  InsertFinder(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /**
   * Returns a snapshot of the inserts that are visible now, read with one query on {@code
   * system.parts} and {@code system.mutations}.
   */
  InsertPosition position() {
    return clickHouse.one(Sql.of(POSITION).bind("tables", TABLES), InsertPosition.class);
  }

  /**
   * Returns the newly inserted objects, summarized by table and repository. If {@code from} is
   * {@link InsertPosition#START}, all rows are new and no ids are listed.
   */
  List<InsertedRows> objects(InsertPosition from, InsertPosition to) {
    boolean listsIds = !from.equals(InsertPosition.START);
    List<Sql> queries = new ArrayList<>();
    for (InputTable<?> table : InputTable.ALL) {
      if (to.hasNewRows(from, table.name())) {
        queries.add(newObjects(table, listsIds, to.newRows(from, table.name())));
      }
    }
    if (listsIds && to.hasNewRows(from, "issue_transitions")) {
      Sql transitions = to.newRows(from, "issue_transitions");
      queries.add(Conditions.format(PROJECTS_OF_TRANSITIONS, ChangedIds.MAX_IDS + 1, transitions));
    }
    ReportSelection.HASH_COLUMNS.forEach(
        (table, column) -> {
          if (listsIds && to.hasNewRows(from, table)) {
            queries.add(
                Conditions.format(
                    REPORTS_OF_COMMITS,
                    ChangedIds.MAX_IDS + 1,
                    ReportSelection.CHANGED_ID,
                    column,
                    to.newRows(from, table)));
          }
        });
    return union(queries, NewObjects.class).stream().map(InsertFinder::insertedRows).toList();
  }

  /** Returns the organisations that have a new catalog. */
  List<String> catalogs(InsertPosition from, InsertPosition to) {
    Sql query = Conditions.format("SELECT DISTINCT org FROM %s", to.newRows(from, "catalogs"));
    return to.hasNewRows(from, "catalogs") ? clickHouse.strings(query) : List.of();
  }

  /**
   * Returns the scopes whose facts may be wrong although they have no new objects. Either an issue
   * has moved out of the scope, or another process has written fact rows for it, which may be
   * outdated or incomplete.
   *
   * @param writer the id that the caller stores in its own fact rows
   */
  List<Scope> staleScopes(InsertPosition from, InsertPosition to, long writer) {
    List<Sql> queries = new ArrayList<>();
    for (String table : ScopeMarks.FACT_TABLES) {
      if (to.hasNewRows(from, table)) {
        queries.add(
            Conditions.format(WRITTEN_BY_OTHERS, to.newRows(from, table)).bind("writer", writer));
      }
    }
    if (!from.equals(InsertPosition.START)
        && (to.hasNewRows(from, "issues") || to.hasNewRows(from, "fact_issues"))) {
      queries.add(
          Conditions.format(
              FORMER_PROJECTS, to.newRows(from, "issues"), to.newRows(from, "fact_issues")));
    }
    return union(queries, Scope.class);
  }

  /**
   * Returns the query that summarizes the new rows of one table. For a child pipeline, the id of
   * its parent is listed as changed too.
   */
  private static Sql newObjects(InputTable<?> table, boolean listsIds, Sql newRows) {
    String ids =
        table.type() == WorkflowRun.class
            ? "if(parent_run_id = 0, [run_id], [run_id, parent_run_id])"
            : "[" + table.idColumn() + "]";
    return Conditions.format(
        NEW_OBJECTS,
        table.name(),
        table.columns().contains("repo_id") ? "repo_id" : "toUInt64(0)",
        ChangedIds.MAX_IDS + 1,
        listsIds ? ids : "emptyArrayString()",
        newRows);
  }

  private static InsertedRows insertedRows(NewObjects row) {
    InputTable<?> table = InputTable.named(row.table());
    ChangedIds ids =
        row.ids().isEmpty() ? ChangedIds.NONE : ChangedIds.of(table.group(), row.ids());
    return new InsertedRows(
        table, row.org(), new RepositoryKey(row.source(), row.repository()), row.rows(), ids);
  }

  private <T> List<T> union(List<Sql> queries, Class<T> type) {
    return queries.isEmpty() ? List.of() : clickHouse.list(Conditions.union(queries), type);
  }
}
