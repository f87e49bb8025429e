package dev.hookline.chaos.tables;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;

/**
 * Keeps ClickHouse's merges from removing duplicates before the checkers see them. It lowers the
 * tables' maximum merge size to one byte, because {@code SYSTEM STOP MERGES} would not survive a
 * restart.
 */
public final class MergeBlocker {

  /**
   * The statement that blocks merges. It also raises ClickHouse's limit of 3,000 parts, because
   * without merges every insert adds a part.
   */
  private static final String BLOCK_MERGES =
      """
      ALTER TABLE %s MODIFY SETTING
        max_bytes_to_merge_at_max_space_in_pool = 1, max_bytes_to_merge_at_min_space_in_pool = 1,
        parts_to_delay_insert = 100000, parts_to_throw_insert = 100000""";

  private static final String ALLOW_MERGES =
      """
      ALTER TABLE normalized_events RESET SETTING
        max_bytes_to_merge_at_max_space_in_pool, max_bytes_to_merge_at_min_space_in_pool""";

  private MergeBlocker() {}

  /**
   * Allows merges of {@code normalized_events} until the next {@link #apply}. The {@link Ledger}
   * stays unmerged.
   */
  public static void allowMergesOfEvents(ClickHouseClient writer) {
    writer.execute(Sql.of(ALLOW_MERGES));
  }

  /** Blocks merges of the tables that the checkers read without FINAL. */
  public static void apply(ClickHouseClient writer) {
    for (String table : List.of("normalized_events", Ledger.TABLE)) {
      writer.execute(Sql.of(BLOCK_MERGES.formatted(table)));
    }
  }
}
