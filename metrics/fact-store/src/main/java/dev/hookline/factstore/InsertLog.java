package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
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
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds what was inserted between two {@link Position positions}. */
record InsertLog(ClickHouseClient clickHouse) {

  /** New rows of one table and repository. The repository's id is 0 if the table has none. */
  record InsertedRows(
      InputTable<?> table, String org, RepositoryKey repository, long rows, ChangedIds ids) {}

  private static final List<String> TABLES =
      Stream.concat(
              Stream.concat(ScopeMarks.FACT_TABLES.stream(), Stream.of("catalogs")),
              InputTable.ALL.stream().map(InputTable::name))
          .toList();

  private static final String POSITION =
      """
      SELECT toUnixTimestamp64Milli(now64(3)), toInt64(now()) - uptime(), groupArray((table, parts, mutations, sweeps))
      FROM (
          SELECT table, arraySort(groupArrayIf(blocks, id = '')) AS parts,
              toInt64(groupBitXorIf(cityHash64(id, is_done), id != '' AND swept_from = '')) AS mutations,
              groupArrayIf([id, swept_from], swept_from != '' AND is_done) AS sweeps
          FROM (
              SELECT table, [min_block_number, max_block_number] AS blocks, '' AS id, 0 AS is_done, '' AS swept_from
              FROM system.parts
              WHERE database = currentDatabase() AND table IN {tables:Array(String)} AND active AND rows > 0
              UNION ALL
              SELECT table, [], mutation_id, is_done, extract(command, 'erasure changed rows from block ([0-9]+)')
              FROM system.mutations WHERE database = currentDatabase() AND table IN {tables:Array(String)})
          GROUP BY table)""";

  private static final String NEW_OBJECTS =
      """
      SELECT '%s', org, source, %s AS repository, count(),
          groupUniqArrayArray(%d)(arrayMap(value -> toString(value), %s))
      FROM %s GROUP BY org, source, repository""";

  /** An issue's facts are in its current project, while a transition may name a former project. */
  private static final String PROJECTS_OF_TRANSITIONS =
      """
      SELECT 'issues', org, source, repo_id, toUInt64(0), groupUniqArray(%d)(toString(id))
      FROM issues FINAL WHERE (org, source, id) IN (SELECT org, source, issue_id FROM %s)
      GROUP BY org, source, repo_id""";

  private static final String WRITTEN_BY_OTHERS =
      "SELECT DISTINCT org, scope FROM %s AND toInt64(writer) <> {writer:Int64}";

  /** The project that an issue left has no insert. Its facts may also be written after the move. */
  private static final String FORMER_PROJECTS =
      """
      WITH changed AS (SELECT org, source, id FROM %s UNION ALL SELECT org, source, id FROM %s)
      SELECT DISTINCT org, scope FROM fact_issues FINAL
      WHERE (org, scope, row_id) IN (SELECT org, scope, row_id FROM fact_issues WHERE (org, source, id) IN changed)
          AND (org, source, id, repo_id) NOT IN (
              SELECT org, source, id, repo_id FROM issues FINAL WHERE (org, source, id) IN changed)""";

  /** Returns the current position. It costs one query of ClickHouse's metadata. */
  Position position() {
    JsonNode row = union(List.of(Sql.of(POSITION).bind("tables", TABLES)), json -> json).get(0);
    Map<String, Position.Table> tables = new HashMap<>();
    for (JsonNode table : row.get(2)) {
      List<Position.Part> parts = new ArrayList<>();
      for (JsonNode blocks : table.get(1)) {
        parts.add(new Position.Part(blocks.get(0).asLong(), blocks.get(1).asLong()));
      }
      Map<String, Long> sweeps = new HashMap<>();
      table.get(3).forEach(sweep -> sweeps.put(sweep.get(0).asText(), sweep.get(1).asLong()));
      tables.put(table.get(0).asText(), new Position.Table(parts, table.get(2).asLong(), sweeps));
    }
    return new Position(Instant.ofEpochMilli(row.get(0).asLong()), row.get(1).asLong(), tables);
  }

  /** Returns where objects were inserted. From the start, it lists no ids. */
  List<InsertedRows> objects(Position from, Position to) {
    boolean listsIds = !from.equals(Position.START);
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
    return union(queries, InsertLog::insertedRows);
  }

  /** Returns the organisations that have a new catalog. */
  List<String> catalogs(Position from, Position to) {
    Sql query = Conditions.format("SELECT DISTINCT org FROM %s", to.newRows(from, "catalogs"));
    return to.hasNewRows(from, "catalogs") ? clickHouse.strings(query) : List.of();
  }

  /**
   * Returns the scopes whose facts may be wrong, though they have no new object. Either another
   * writer wrote to the scope, perhaps late or only half, or an issue has left the scope.
   */
  List<Scope> staleScopes(Position from, Position to, long writer) {
    List<Sql> queries = new ArrayList<>();
    for (String table : ScopeMarks.FACT_TABLES) {
      if (to.hasNewRows(from, table)) {
        queries.add(
            Conditions.format(WRITTEN_BY_OTHERS, to.newRows(from, table)).bind("writer", writer));
      }
    }
    if (!from.equals(Position.START)
        && (to.hasNewRows(from, "issues") || to.hasNewRows(from, "fact_issues"))) {
      queries.add(
          Conditions.format(
              FORMER_PROJECTS, to.newRows(from, "issues"), to.newRows(from, "fact_issues")));
    }
    return union(queries, row -> new Scope(row.get(0).asText(), row.get(1).asText()));
  }

  /** A child pipeline also changes its parent. */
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

  private static InsertedRows insertedRows(JsonNode row) {
    InputTable<?> table = InputTable.named(row.get(0).asText());
    Set<String> ids = new HashSet<>();
    row.get(5).forEach(id -> ids.add(id.asText()));
    return new InsertedRows(
        table,
        row.get(1).asText(),
        new RepositoryKey(row.get(2).asText(), Long.parseUnsignedLong(row.get(3).asText())),
        row.get(4).asLong(),
        ids.isEmpty() ? ChangedIds.NONE : ChangedIds.of(table.group(), ids));
  }

  private <T> List<T> union(List<Sql> queries, Function<JsonNode, T> parser) {
    List<T> rows = new ArrayList<>();
    if (!queries.isEmpty()) {
      clickHouse.rows(Conditions.union(queries), row -> rows.add(parser.apply(row)));
    }
    return rows;
  }
}
