package dev.hookline.factstore;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.WorkflowRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the rows that were inserted into the object, catalog and fact tables between two {@link
 * FeedPosition positions}.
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
   * Returns whether the tables have only gained rows since an earlier position, so that it is
   * enough to read the new rows. Returns false after a truncation, a server restart, a failover, or
   * a mutation other than an erasure's sweep.
   */
  static boolean continues(FeedPosition from, FeedPosition to) {
    return to.isSameServerRun(from)
        && TABLES.stream()
            .allMatch(
                name ->
                    to.table(name).continues(from.table(name))
                        && to.table(name).mutations() == from.table(name).mutations());
  }

  static boolean hasNewRows(FeedPosition from, FeedPosition to, String table) {
    return condition(from, to, table).isPresent();
  }

  /** Returns the table's name and a WHERE clause for its new and its swept rows. */
  static Sql newRows(FeedPosition from, FeedPosition to, String table) {
    return Conditions.format(
        "%s WHERE %s", table, condition(from, to, table).orElse(Sql.of("false")));
  }

  private static Optional<Sql> condition(FeedPosition from, FeedPosition to, String table) {
    TablePosition now = to.table(table);
    return now.newRows(now.withoutSweptBlocks(from.table(table)));
  }

  /**
   * Returns the newly inserted objects, summarized by table and repository. If {@code from} is
   * {@link FeedPosition#START}, all rows are new and no ids are listed.
   */
  List<InsertedRows> objects(FeedPosition from, FeedPosition to) {
    boolean listsIds = !from.equals(FeedPosition.START);
    List<Sql> queries = new ArrayList<>();
    for (InputTable<?> table : InputTable.ALL) {
      if (hasNewRows(from, to, table.name())) {
        queries.add(newObjects(table, listsIds, newRows(from, to, table.name())));
      }
    }
    if (listsIds && hasNewRows(from, to, "issue_transitions")) {
      Sql transitions = newRows(from, to, "issue_transitions");
      queries.add(Conditions.format(PROJECTS_OF_TRANSITIONS, ChangedIds.MAX_IDS + 1, transitions));
    }
    ReportSelection.HASH_COLUMNS.forEach(
        (table, column) -> {
          if (listsIds && hasNewRows(from, to, table)) {
            queries.add(
                Conditions.format(
                    REPORTS_OF_COMMITS,
                    ChangedIds.MAX_IDS + 1,
                    ReportSelection.CHANGED_ID,
                    column,
                    newRows(from, to, table)));
          }
        });
    return union(queries, NewObjects.class).stream().map(InsertFinder::insertedRows).toList();
  }

  /** Returns the organisations that have a new catalog. */
  List<String> catalogs(FeedPosition from, FeedPosition to) {
    Sql query = Conditions.format("SELECT DISTINCT org FROM %s", newRows(from, to, "catalogs"));
    return hasNewRows(from, to, "catalogs") ? clickHouse.strings(query) : List.of();
  }

  /**
   * Returns the scopes whose facts may be wrong although they have no new objects. Either an issue
   * has moved out of the scope, or another process has written fact rows for it, which may be
   * outdated or incomplete.
   *
   * @param writer the id that the caller stores in its own fact rows
   */
  List<Scope> staleScopes(FeedPosition from, FeedPosition to, long writer) {
    List<Sql> queries = new ArrayList<>();
    for (String table : ScopeMarks.FACT_TABLES) {
      if (hasNewRows(from, to, table)) {
        queries.add(
            Conditions.format(WRITTEN_BY_OTHERS, newRows(from, to, table)).bind("writer", writer));
      }
    }
    if (!from.equals(FeedPosition.START)
        && (hasNewRows(from, to, "issues") || hasNewRows(from, to, "fact_issues"))) {
      queries.add(
          Conditions.format(
              FORMER_PROJECTS, newRows(from, to, "issues"), newRows(from, to, "fact_issues")));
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
