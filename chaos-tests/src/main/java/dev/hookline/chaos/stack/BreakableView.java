package dev.hookline.chaos.stack;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;

/**
 * A materialized view that counts events and can be switched to throw an error. Its target table is
 * keyed by block, as a user's table must be, so a retried insert changes nothing.
 */
public final class BreakableView {

  /** The target table. */
  public static final String TARGET = "chaos_counted";

  /** The message with which the view throws. */
  public static final String ERROR = "this view is broken on purpose";

  private final ClickHouseClient writer;

  /** Creates a handle for the view. The client must have the right to create tables. */
  public BreakableView(ClickHouseClient writer) {
    this.writer = writer;
  }

  /** Creates the view. Call it before the first event. */
  public void create() {
    execute(
        """
        CREATE TABLE chaos_counted
          (event_type LowCardinality(String), events UInt64, ingest_block UUID)
        ENGINE = ReplacingMergeTree ORDER BY (event_type, ingest_block)
        SETTINGS non_replicated_deduplication_window = 10000""");
    execute("CREATE TABLE chaos_switch (k UInt8, broken UInt8) ENGINE = Join(ANY, LEFT, k)");
    execute(
        """
        CREATE MATERIALIZED VIEW fill_chaos_counted TO chaos_counted AS
        SELECT event_type,
          count() + sum(throwIf(joinGet('hookline.chaos_switch', 'broken', 0) > 0, '%s')) AS events,
          ingest_block
        FROM normalized_events GROUP BY event_type, ingest_block"""
            .formatted(ERROR));
  }

  /** Fills the target table again from the stored events. The job must be stopped. */
  public void refill() {
    execute("TRUNCATE TABLE chaos_counted");
    execute(
        """
        INSERT INTO chaos_counted SELECT event_type, count(), ingest_block
        FROM normalized_events FINAL GROUP BY event_type, ingest_block
        SETTINGS insert_deduplicate = 0""");
  }

  /** Makes every insert of events fail after the table has stored its rows. */
  public void startFailing() {
    execute("INSERT INTO chaos_switch VALUES (0, 1)");
  }

  /** Lets inserts succeed again. */
  public void stopFailing() {
    execute("TRUNCATE TABLE chaos_switch");
  }

  /** Returns the number of blocks whose count differs between the table and the view. */
  public long differingBlocks() {
    String query =
        """
        SELECT count()
        FROM (SELECT ingest_block, count() AS n FROM normalized_events GROUP BY ingest_block) AS base
        FULL JOIN (SELECT ingest_block, sum(events) AS n FROM chaos_counted FINAL
          GROUP BY ingest_block) AS seen USING ingest_block
        WHERE base.n != seen.n""";
    return Long.parseLong(writer.text(query, "TSV").strip());
  }

  private void execute(String statement) {
    writer.execute(Sql.of(statement));
  }
}
