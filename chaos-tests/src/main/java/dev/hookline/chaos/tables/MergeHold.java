package dev.hookline.chaos.tables;

import java.util.List;

/**
 * Prevents merges from removing duplicates before the checkers see them. {@code SYSTEM STOP MERGES}
 * does not survive a restart of the server, which faults cause. So table settings make every part
 * too large to be merged.
 *
 * <p>Each insert then adds a part, and every read opens all parts, so replace the stack regularly.
 */
public final class MergeHold {

  /** The tables that are read without FINAL. */
  private static final List<String> TABLES = List.of("normalized_events", Ledger.TABLE);

  /** Beyond the parts of some hours at a block a second; the server's own limit is 3,000. */
  private static final int MOST_PARTS = 100_000;

  private MergeHold() {}

  /**
   * Statements after which no part of the tables is merged, whatever is restarted.
   *
   * @param database where the tables are
   */
  public static List<String> hold(String database) {
    return TABLES.stream()
        .map(
            table ->
                "ALTER TABLE %s.%s MODIFY SETTING max_bytes_to_merge_at_max_space_in_pool = 1, max_bytes_to_merge_at_min_space_in_pool = 1, parts_to_delay_insert = %d, parts_to_throw_insert = %3$d"
                    .formatted(database, table, MOST_PARTS))
        .toList();
  }
}
