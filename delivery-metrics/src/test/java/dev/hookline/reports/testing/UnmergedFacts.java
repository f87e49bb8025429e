package dev.hookline.reports.testing;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.factstore.FactStore;

/**
 * Computes the facts for a test of pages or views, and leaves the tables as they are between an
 * update and the next merge. Each fact has a deleted twin, which a query returns if it lacks FINAL,
 * or if it filters before FINAL on a column outside the sorting key.
 */
public final class UnmergedFacts {
  private static final String TABLES =
      """
      SELECT table FROM system.columns
      WHERE database = currentDatabase() AND startsWith(table, 'fact_') AND name = 'is_deleted'""";

  /** In a table of changes, the twin is a guess, so that it differs from most of the facts. */
  private static final String TWINS =
      """
      INSERT INTO ${table}
      SELECT * REPLACE (cityHash64(row_id) AS row_id, 1 AS version, 'time' AS link_method) FROM ${table} FINAL""";

  /** Like the fact store's deletions, these rows have only their key. */
  private static final String DELETIONS =
      """
      INSERT INTO ${table} (org, scope, row_id, version, is_deleted)
      SELECT org, scope, row_id, 2, 1 FROM ${table} WHERE version = 1""";

  private UnmergedFacts() {}

  /** Merges stay stopped until the next test takes the database. */
  public static void update(ClickHouseClient writer) {
    writer.execute(Sql.of("SYSTEM STOP MERGES"));
    FactStore.updateAll(writer);
    for (String table : writer.strings(Sql.of(TABLES))) {
      writer.execute(Sql.of(TWINS).with("table", table));
      writer.execute(Sql.of(DELETIONS).with("table", table));
    }
  }
}
