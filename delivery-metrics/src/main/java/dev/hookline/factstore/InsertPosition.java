package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A snapshot of which inserts were visible in each table at one moment. Comparing two positions
 * gives the rows that were inserted in between.
 *
 * <p>Each insert has a block number, and a part contains all inserts from its first to its last
 * block. A position lists the block ranges of all parts instead of only the highest number, because
 * on a replicated table a lower number can appear later.
 *
 * @param server the server's UUID
 * @param serverStart when the server started, in epoch seconds
 */
record InsertPosition(Instant time, String server, long serverStart, Map<String, Table> tables) {

  static final InsertPosition START = new InsertPosition(Instant.EPOCH, "", 0, Map.of());

  /**
   * How much two readings of the server's start time may differ without counting as a restart. They
   * vary because the start time is computed as {@code now() - uptime()}, in whole seconds.
   */
  private static final int MAX_START_JITTER_SECONDS = 2;

  private static final long NO_BLOCK = Long.MAX_VALUE;

  /**
   * Selects the rows of a table whose blocks have not been seen yet. The name of a part, such as
   * all_3_9_1, contains its last block number, which lets ClickHouse skip older parts.
   */
  private static final String NEW_ROWS =
      """
      %1$s WHERE toInt64(splitByChar('_', _part)[3]) >= {%1$s_first:Int64} AND _block_number >= {%1$s_first:Int64}
          AND NOT arrayExists(part -> _block_number BETWEEN part[1] AND part[2], {%1$s_seen:Array(Array(Int64))})""";

  record Part(long firstBlock, long lastBlock) {}

  /**
   * The parts and mutations of one table.
   *
   * @param parts the active parts, sorted by block number
   * @param mutations a hash of the table's mutations, except <em>sweeps</em>. A sweep is a mutation
   *     that erases personal data from the rows from a known block number on.
   * @param sweeps maps the mutation id of each finished sweep to the first block that it changed.
   *     After a sweep, the rows from that block on are read again as if they were new.
   */
  record Table(List<Part> parts, long mutations, Map<String, Long> sweeps) {
    static final Table EMPTY = new Table(List.of(), 0, Map.of());

    boolean continues(Table earlier) {
      return mutations == earlier.mutations
          && firstBlock() <= earlier.firstBlock()
          && lastBlock() >= earlier.lastBlock();
    }

    /**
     * Returns the lowest block number that was inserted, or changed by an erasure, since {@code
     * earlier}. Returns {@link #NO_BLOCK} if there is none.
     */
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
   * Returns whether the tables have only gained rows since {@code earlier}, so that it is enough to
   * read the new rows. Returns false after a truncation, a server restart, a failover, or a
   * mutation other than an erasure's sweep.
   */
  boolean continues(InsertPosition earlier) {
    return server.equals(earlier.server)
        && Math.abs(serverStart - earlier.serverStart) <= MAX_START_JITTER_SECONDS
        && Stream.concat(tables.keySet().stream(), earlier.tables.keySet().stream())
            .allMatch(name -> table(name).continues(earlier.table(name)));
  }

  boolean hasNewRows(InsertPosition earlier, String name) {
    return table(name).firstNewBlock(earlier.table(name)) != NO_BLOCK;
  }

  /**
   * Returns the table name and a WHERE clause for the rows inserted since the earlier position, for
   * use after {@code FROM}. Rows inserted after this position match too, because a merge may
   * already have replaced a new row by an even newer version.
   */
  Sql newRows(InsertPosition earlier, String name) {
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
