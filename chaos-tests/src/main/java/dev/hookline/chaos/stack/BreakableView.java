package dev.hookline.chaos.stack;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;

/**
 * A materialized view that counts events and can be switched to throw an error. Its target table
 * has {@code ingest_block} in its key, so a retried insert does not change the counts. Hookline
 * requires the same of users' views.
 */
public final class BreakableView {

  /** The table to which the view writes its counts. */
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

  /** Rebuilds the target table from {@code normalized_events}. The job must be stopped. */
  public void refill() {
    execute("TRUNCATE TABLE chaos_counted");
    execute(
        """
        INSERT INTO chaos_counted SELECT event_type, count(), ingest_block
        FROM normalized_events FINAL GROUP BY event_type, ingest_block
        SETTINGS insert_deduplicate = 0""");
  }

  /**
   * Makes the view throw, so that each insert into {@code normalized_events} fails after its rows
   * have been stored.
   */
  public void startFailing() {
    execute("INSERT INTO chaos_switch VALUES (0, 1)");
  }

  /** Lets inserts succeed again. */
  public void stopFailing() {
    execute("TRUNCATE TABLE chaos_switch");
  }

  /**
   * Returns the number of insert blocks for which the view's count differs from the number of rows
   * in {@code normalized_events}.
   *
   * @param ignored the blocks with deleted events, which a user's view goes on counting
   */
  public long differingBlocks(List<String> ignored) {
    String query =
        """
        SELECT count()
        FROM (SELECT ingest_block, count() AS n FROM normalized_events GROUP BY ingest_block) AS base
        FULL JOIN (SELECT ingest_block, sum(events) AS n FROM chaos_counted FINAL
          GROUP BY ingest_block) AS seen USING ingest_block
        WHERE base.n != seen.n AND NOT has({ignored:Array(String)}, toString(ingest_block))""";
    return writer.one(Sql.of(query).bind("ignored", ignored), Long.class);
  }

  private void execute(String statement) {
    writer.execute(Sql.of(statement));
  }
}
