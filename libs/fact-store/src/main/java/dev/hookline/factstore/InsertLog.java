package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds what was inserted between two positions. ClickHouse numbers the inserts of a table in the
 * order in which they become visible, so no insert can appear behind a position. Replicated tables
 * need {@link #awaitEarlier} for that.
 */
record InsertLog(ClickHouseClient clickHouse) {

  /** New rows of one table and repository. The repository's id is 0 if the table has none. */
  record InsertedRows(
      String table, String group, String org, RepositoryKey repository, long rows, ChangedIds ids) {

    /** Returns whether the repository's delivery scope may need these rows. */
    boolean isOfDelivery() {
      return group.equals(InputTable.RUNS)
          || InputTable.DELIVERY.stream().anyMatch(delivery -> delivery.name().equals(table));
    }
  }

  static final String CATALOGS = "catalogs";

  /** Stands for a table: the project's facts have an issue that has moved to another project. */
  static final String MOVED_ISSUES = "moved_issues";

  static final List<String> FACT_TABLES =
      Stream.concat(Stream.of(ScopeMarks.TABLE), FactTable.ALL.stream().map(FactTable::name))
          .toList();

  private static final Sql POSITION =
      Sql.of(
              """
              SELECT '', toInt64(toUnixTimestamp64Milli(now64(3))), toString(toInt64(now()) - uptime()), toInt64(0), []
              UNION ALL
              SELECT table, max(block), toString(groupBitXor(mutation)), minIf(oldest, oldest > 0),
                  groupArrayIf([id, swept_from], swept_from != '' AND is_done)
              FROM (
                  SELECT table, max_block_number + 1 AS block, min_block_number + 1 AS oldest,
                      '' AS id, '' AS swept_from, 0 AS is_done, toUInt64(0) AS mutation
                  FROM system.parts
                  WHERE database = currentDatabase() AND table IN {tables:Array(String)} AND active AND rows > 0
                  UNION ALL
                  SELECT table, 0, 0, mutation_id, extract(command, 'erasure changed rows from block ([0-9]+)') AS swept_from,
                      is_done, if(swept_from = '', cityHash64(mutation_id, is_done), 0)
                  FROM system.mutations WHERE database = currentDatabase() AND table IN {tables:Array(String)})
              GROUP BY table""")
          .bind(
              "tables",
              Stream.of(
                      FACT_TABLES.stream(),
                      InputTable.ALL.stream().map(InputTable::name),
                      Stream.of(CATALOGS))
                  .flatMap(names -> names)
                  .toList());

  private static final String NEW_OBJECTS =
      """
      SELECT '%s', '%s', org, source, %s AS repository, count(),
          groupUniqArrayArray(%d)(arrayMap(value -> toString(value), %s))
      FROM %%s GROUP BY org, source, repository""";

  private static final String NEW_CATALOGS =
      "SELECT DISTINCT 'catalogs', '', org, '', toUInt64(0), toUInt64(0), emptyArrayString() FROM %s";

  /** An issue's facts are in its current project, while a transition may name a former project. */
  private static final String PROJECTS_OF_TRANSITIONS =
      """
      SELECT 'issues', 'issues', org, source, repo_id, toUInt64(0), groupUniqArray(%d)(toString(id))
      FROM issues FINAL WHERE (org, source, id) IN (SELECT org, source, issue_id FROM %%s)
      GROUP BY org, source, repo_id"""
          .formatted(ChangedIds.MAX_IDS + 1);

  /** The project that an issue left has no insert. Its facts may also be written after the move. */
  private static final String FORMER_PROJECTS =
      """
      WITH changed AS (SELECT org, source, id FROM %s UNION ALL SELECT org, source, id FROM %s)
      SELECT DISTINCT 'moved_issues', 'issues', org, source, repo_id, toUInt64(0), emptyArrayString()
      FROM fact_issues FINAL
      WHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_issues WHERE (org, source, id) IN changed)
          AND (org, source, id, repo_id) NOT IN (
              SELECT org, source, id, repo_id FROM issues FINAL WHERE (org, source, id) IN changed)""";

  Position position() {
    Map<String, Position.Blocks> tables = new HashMap<>();
    clickHouse.rows(POSITION, row -> tables.put(row.get(0).asText(), blocks(row)));
    Position.Blocks server = tables.remove("");
    return new Position(
        Instant.ofEpochMilli(server.newest()), Long.parseLong(server.mutations()), tables);
  }

  /** Waits until all inserts before a position are visible. It needs the writer's grants. */
  void awaitEarlier(Position from, Position to) {
    if (!to.tables().equals(from.tables()) && Replicas.areUsed(clickHouse)) {
      Replicas.awaitRunningInserts(clickHouse);
    }
  }

  /** Returns where objects and catalogs were inserted. From the start, it lists no ids. */
  List<InsertedRows> objects(Position previous, Position to) {
    boolean listsIds = !previous.equals(Position.START);
    Position from = previous.beforeSweepsOf(to);
    List<Sql> queries = new ArrayList<>();
    for (InputTable<?> table : InputTable.ALL) {
      if (to.isAhead(from, table.name())) {
        queries.add(Conditions.format(newObjects(table, listsIds), from.laterRows(table.name())));
      }
    }
    if (to.isAhead(from, CATALOGS)) {
      queries.add(Conditions.format(NEW_CATALOGS, from.laterRows(CATALOGS)));
    }
    if (listsIds && to.isAhead(from, "issue_transitions")) {
      queries.add(Conditions.format(PROJECTS_OF_TRANSITIONS, from.laterRows("issue_transitions")));
    }
    if (listsIds && (to.isAhead(from, "issues") || to.isAhead(from, "fact_issues"))) {
      queries.add(
          Conditions.format(
              FORMER_PROJECTS, from.laterRows("issues"), from.laterRows("fact_issues")));
    }
    List<InsertedRows> inserted = new ArrayList<>();
    runUnion(queries, row -> inserted.add(insertedRows(row)));
    return inserted;
  }

  /** Returns the scopes that another writer wrote to. What it wrote may be stale, or only half. */
  Set<Scope> writtenByOthers(Position from, Position to, long writer) {
    String query = "SELECT DISTINCT org, scope FROM %s AND toInt64(writer) <> {writer:Int64}";
    Set<Scope> scopes = new HashSet<>();
    runUnion(
        FACT_TABLES.stream()
            .filter(table -> to.isAhead(from, table))
            .map(table -> Conditions.format(query, from.laterRows(table)).bind("writer", writer))
            .toList(),
        row -> scopes.add(new Scope(row.get(0).asText(), row.get(1).asText())));
    return scopes;
  }

  private static Position.Blocks blocks(JsonNode row) {
    Map<String, Long> sweeps = new HashMap<>();
    row.get(4).forEach(sweep -> sweeps.put(sweep.get(0).asText(), sweep.get(1).asLong()));
    return new Position.Blocks(
        row.get(1).asLong(), row.get(2).asText(), row.get(3).asLong(), sweeps);
  }

  /** A child pipeline also changes its parent. */
  private static String newObjects(InputTable<?> table, boolean listsIds) {
    String ids =
        table.type() == WorkflowRun.class
            ? "if(parent_run_id = 0, [run_id], [run_id, parent_run_id])"
            : "[" + table.idColumn() + "]";
    return NEW_OBJECTS.formatted(
        table.name(),
        table.group(),
        table.columns().contains("repo_id") ? "repo_id" : "toUInt64(0)",
        ChangedIds.MAX_IDS + 1,
        listsIds ? ids : "emptyArrayString()");
  }

  private static InsertedRows insertedRows(JsonNode row) {
    Set<String> ids = new HashSet<>();
    row.get(6).forEach(id -> ids.add(id.asText()));
    return new InsertedRows(
        row.get(0).asText(),
        row.get(1).asText(),
        row.get(2).asText(),
        new RepositoryKey(row.get(3).asText(), Long.parseUnsignedLong(row.get(4).asText())),
        row.get(5).asLong(),
        ids.isEmpty() ? ChangedIds.NONE : ChangedIds.of(row.get(1).asText(), ids));
  }

  private void runUnion(List<Sql> queries, Consumer<JsonNode> reader) {
    if (!queries.isEmpty()) {
      clickHouse.rows(Conditions.union(queries), reader);
    }
  }
}
