package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Which inserts were visible at a time of ClickHouse's clock.
 *
 * <p>Each insert has a block number, and a part has all inserts from its first to its last block.
 * The highest number alone would not do: on a replicated table, a lower number can appear later.
 *
 * @param server its UUID
 * @param serverStart in epoch seconds
 */
record Position(Instant time, String server, long serverStart, Map<String, Table> tables) {

  static final Position START = new Position(Instant.EPOCH, "", 0, Map.of());

  /** The start is computed from two values in whole seconds. */
  private static final int MAX_START_JITTER_SECONDS = 2;

  private static final long NO_BLOCK = Long.MAX_VALUE;

  /** The name of a part, such as all_3_9_1, has its last block. So older parts are not read. */
  private static final String NEW_ROWS =
      """
      %1$s WHERE toInt64(splitByChar('_', _part)[3]) >= {%1$s_first:Int64} AND _block_number >= {%1$s_first:Int64}
          AND NOT arrayExists(part -> _block_number BETWEEN part[1] AND part[2], {%1$s_seen:Array(Array(Int64))})""";

  record Part(long firstBlock, long lastBlock) {}

  /**
   * The state of one table.
   *
   * @param parts sorted by their blocks
   * @param mutations a hash of its mutations, except for the sweeps of erasures
   * @param sweeps the first block that each finished sweep changed, by mutation. The rows from that
   *     block on count as new.
   */
  record Table(List<Part> parts, long mutations, Map<String, Long> sweeps) {
    static final Table EMPTY = new Table(List.of(), 0, Map.of());

    boolean continues(Table earlier) {
      return mutations == earlier.mutations
          && firstBlock() <= earlier.firstBlock()
          && lastBlock() >= earlier.lastBlock();
    }

    /** Returns the lowest block that is new or was swept, or else {@link #NO_BLOCK}. */
    long firstNewBlock(Table earlier) {
      for (Part part : parts) {
        long block = part.firstBlock();
        for (Part seen : earlier.parts) {
          if (seen.firstBlock() <= block && block <= seen.lastBlock()) {
            block = seen.lastBlock() + 1;
          }
        }
        if (block <= part.lastBlock()) {
          return Math.min(block, firstSweptBlock(earlier));
        }
      }
      return firstSweptBlock(earlier);
    }

    long firstSweptBlock(Table earlier) {
      return sweeps.keySet().stream()
          .filter(mutation -> !earlier.sweeps.containsKey(mutation))
          .map(sweeps::get)
          .reduce(NO_BLOCK, Math::min);
    }

    private long firstBlock() {
      return parts.isEmpty() ? NO_BLOCK : parts.get(0).firstBlock();
    }

    private long lastBlock() {
      return parts.isEmpty() ? -1 : parts.get(parts.size() - 1).lastBlock();
    }
  }

  /**
   * Returns false if rows may have vanished: by a mutation, a truncation, a crash, or a failover.
   */
  boolean continues(Position earlier) {
    return server.equals(earlier.server)
        && Math.abs(serverStart - earlier.serverStart) <= MAX_START_JITTER_SECONDS
        && Stream.concat(tables.keySet().stream(), earlier.tables.keySet().stream())
            .allMatch(name -> table(name).continues(earlier.table(name)));
  }

  boolean hasNewRows(Position earlier, String name) {
    return table(name).firstNewBlock(earlier.table(name)) != NO_BLOCK;
  }

  /**
   * Returns SQL for the new rows of a table, to follow {@code FROM}. It includes rows after this
   * position, because a merge may already have replaced a new row by such a row.
   */
  Sql newRows(Position earlier, String name) {
    long firstNewBlock = table(name).firstNewBlock(earlier.table(name));
    long lastUnswept = table(name).firstSweptBlock(earlier.table(name)) - 1;
    List<List<Long>> seen =
        earlier.table(name).parts().stream()
            .filter(part -> part.lastBlock() > firstNewBlock)
            .map(part -> List.of(part.firstBlock(), Math.min(part.lastBlock(), lastUnswept)))
            .toList();
    return Sql.of(NEW_ROWS.formatted(name))
        .bind(name + "_first", firstNewBlock)
        .bind(name + "_seen", seen);
  }

  private Table table(String name) {
    return tables.getOrDefault(name, Table.EMPTY);
  }
}
