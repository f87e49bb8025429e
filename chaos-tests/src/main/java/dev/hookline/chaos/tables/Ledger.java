package dev.hookline.chaos.tables;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;

/**
 * A table that records every row that materialized views on {@code normalized_events} receive, as
 * the row's insert block and event identity. It shows the checkers what a user's view would have
 * counted, and exists only in chaos runs.
 *
 * <p>It is read without FINAL, and a {@link MergeBlocker} prevents merges, so duplicates from
 * different inserts stay visible. Its ReplacingMergeTree engine still collapses duplicates within
 * one insert, but {@code ViewsAgree} detects those because they inflate the hourly counts.
 */
public final class Ledger {

  public static final String TABLE = "chaos_ledger";

  private Ledger() {}

  /** Creates the table and its view in the client's database. Call it before the first event. */
  public static void create(ClickHouseClient writer) {
    writer.execute(
        Sql.of(
            """
        CREATE TABLE chaos_ledger (ingest_block UUID, identity String)
        ENGINE = ReplacingMergeTree ORDER BY (ingest_block, identity)
        SETTINGS non_replicated_deduplication_window = 10000"""));
    writer.execute(
        Sql.of(
            """
        CREATE MATERIALIZED VIEW fill_chaos_ledger TO chaos_ledger AS
        SELECT ingest_block, concat(org, ':', source, ':', event_id) AS identity
        FROM normalized_events"""));
  }

  /** Rebuilds the ledger from {@code normalized_events}. The job must be stopped. */
  public static void refill(ClickHouseClient writer) {
    writer.execute(Sql.of("TRUNCATE TABLE chaos_ledger"));
    writer.execute(
        Sql.of(
            """
        INSERT INTO chaos_ledger SELECT ingest_block, concat(org, ':', source, ':', event_id)
        FROM normalized_events FINAL SETTINGS insert_deduplicate = 0"""));
  }
}
