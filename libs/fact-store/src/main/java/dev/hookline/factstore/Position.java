package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How far the tables were written at a time of ClickHouse's clock.
 *
 * @param serverStart in epoch seconds
 */
record Position(Instant time, long serverStart, Map<String, Blocks> tables) {

  static final Position START = new Position(Instant.EPOCH, 0, Map.of());

  /** The start is computed from two values in whole seconds. */
  private static final int MAX_START_JITTER_SECONDS = 2;

  /**
   * The newest insert of a table, a hash of its mutations, and its oldest insert. Each insert is
   * its block number plus 1, because a replicated table starts at 0.
   *
   * @param sweeps the first block that each finished sweep of an erasure changed, by mutation
   */
  record Blocks(long newest, String mutations, long oldest, Map<String, Long> sweeps) {
    static final Blocks NONE = new Blocks(0, "0", 0, Map.of());

    boolean continues(Blocks earlier) {
      return newest >= earlier.newest
          && mutations.equals(earlier.mutations)
          && (earlier.oldest == 0 || oldest <= earlier.oldest);
    }
  }

  boolean isAhead(Position earlier, String table) {
    return blocks(table).newest() > earlier.blocks(table).newest();
  }

  /** Returns false if rows may have vanished: by a mutation, a truncation, or a crash. */
  boolean continues(Position earlier) {
    return Math.abs(serverStart - earlier.serverStart) <= MAX_START_JITTER_SECONDS
        && Stream.concat(tables.keySet().stream(), earlier.tables.keySet().stream())
            .allMatch(table -> blocks(table).continues(earlier.blocks(table)));
  }

  /** Goes back to the first rows that a later sweep has changed. They then count as inserted. */
  Position beforeSweepsOf(Position later) {
    Map<String, Blocks> rewound = new HashMap<>();
    tables.forEach(
        (table, blocks) -> {
          Map<String, Long> sweeps = new HashMap<>(later.blocks(table).sweeps());
          sweeps.keySet().removeAll(blocks.sweeps().keySet());
          long newest = sweeps.values().stream().reduce(blocks.newest(), Math::min);
          rewound.put(table, new Blocks(newest, blocks.mutations(), blocks.oldest(), Map.of()));
        });
    return new Position(time, serverStart, rewound);
  }

  /**
   * Returns SQL for "the rows of a table that were inserted later", to follow {@code FROM}.
   *
   * <p>The name of a part, such as all_3_9_1, has its last block. So older parts are not read.
   * There is no upper bound, because a merge may already have replaced a row by a later row.
   */
  Sql laterRows(String table) {
    return Sql.of(
            """
            %1$s WHERE toInt64(splitByChar('_', _part)[3]) >= {%1$s_block:Int64}
                AND _block_number >= {%1$s_block:Int64}"""
                .formatted(table))
        .bind(table + "_block", blocks(table).newest());
  }

  private Blocks blocks(String table) {
    return tables.getOrDefault(table, Blocks.NONE);
  }
}
