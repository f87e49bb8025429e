package dev.hookline.chaos.stack;

import dev.hookline.clients.clickhouse.ClickHouseClient;

/**
 * A materialized view over the events that throws while a switch is on, keyed by block as a user's
 * own view must be, so that a repeated insert changes nothing. It counts events, which shows what
 * it missed.
 */
public final class BreakableView {

  /** The view's target, which errors of the view name. */
  public static final String TARGET = "chaos_counted";

  private static final String SWITCH = "chaos_switch";

  private final ClickHouseClient sql;

  /**
   * Does not connect yet.
   *
   * @param sql the writer
   */
  public BreakableView(ClickHouseClient sql) {
    this.sql = sql;
  }

  /** Creates the view. Call it before the first event, so that the view counts all events. */
  public void create() {
    run(
        "CREATE TABLE "
            + TARGET
            + " (event_type LowCardinality(String), events UInt64, ingest_block UUID)"
            + " ENGINE = ReplacingMergeTree ORDER BY (event_type, ingest_block)"
            + " SETTINGS non_replicated_deduplication_window = 10000");
    run("CREATE TABLE " + SWITCH + " (k UInt8, broken UInt8) ENGINE = Join(ANY, LEFT, k)");
    run(
        "CREATE MATERIALIZED VIEW fill_"
            + TARGET
            + " TO "
            + TARGET
            + " AS SELECT event_type, count() + sum(throwIf(joinGet('hookline."
            + SWITCH
            + "', 'broken', 0) > 0, 'this view is broken on purpose')) AS events, ingest_block"
            + " FROM normalized_events GROUP BY event_type, ingest_block");
  }

  /** From now on every insert of events fails, after its rows are in the table. */
  public void breakIt() {
    run("INSERT INTO " + SWITCH + " VALUES (0, 1)");
  }

  /** Inserts work again. */
  public void fix() {
    run("TRUNCATE TABLE " + SWITCH);
  }

  /** How many events it has counted. */
  public long counted() {
    return number("SELECT sum(events) FROM " + TARGET + " FINAL");
  }

  /** How many rows the table has that are not in the view, or the other way round. */
  public long difference() {
    return number(
        "SELECT count() FROM (SELECT ingest_block, count() AS n FROM normalized_events GROUP BY"
            + " ingest_block) AS base FULL JOIN (SELECT ingest_block, sum(events) AS n FROM "
            + TARGET
            + " FINAL GROUP BY ingest_block) AS seen USING ingest_block WHERE base.n != seen.n");
  }

  private long number(String select) {
    return Long.parseLong(sql.text(select, "TSV").strip());
  }

  private void run(String statement) {
    sql.text(statement, "TSV");
  }
}
