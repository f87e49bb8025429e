package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Map;

/**
 * The work of one statement: some windows of some organisations. A window is named by its start, in
 * epoch seconds.
 *
 * @param windows those from {@code first} to {@code last} that are needed; empty for all
 */
record Chunk(List<String> orgs, long first, long last, List<Long> windows) {
  /** Has no rows. */
  static final Chunk NONE = new Chunk(List.of(), 0, 0, List.of());

  /** A chunk ends with its month, or with the window in which it reaches 500,000 rows. */
  private static final String PLAN =
      """
      SELECT groupUniqArrayArray(names) AS orgs, min(start) AS first, max(start) AS last,
          if(count() > 1000, [], groupArray(1000)(start)) AS windows
      FROM (
          SELECT start, groupUniqArray(org) AS names, sum(count()) OVER (ORDER BY start) - count() AS earlier_rows
          FROM (${rows}) GROUP BY start)
      GROUP BY toYYYYMM(toDateTime(start, 'UTC')), intDiv(earlier_rows, 500000) ORDER BY first DESC""";

  /** Splits the result of a query with the columns {@code org} and {@code start}, newest first. */
  static List<Chunk> plan(ClickHouseClient client, Sql rows) {
    return client.list(Sql.of(PLAN).with("rows", rows), Chunk.class);
  }

  Sql bind(Sql statement) {
    return statement.bindAll(
        Map.of("orgs", orgs, "first", first, "last", last, "windows", windows));
  }
}
