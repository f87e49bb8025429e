package dev.hookline.clients.changes;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which inserts and mutations were visible in each MergeTree table at one moment. A reader keeps
 * the last position that it has processed, and compares it with the next.
 *
 * @param readAt on ClickHouse's clock. The position covers every insert that had finished by then
 * @param server the server's UUID
 * @param serverStart in epoch seconds
 * @param definitions changes when a table or a view of the database or of {@code <database>_own} is
 *     created, dropped or renamed, or gets another comment
 */
public record FeedPosition(
    Instant readAt,
    String server,
    long serverStart,
    long definitions,
    Map<String, TablePosition> byTable) {

  /** The position before the first insert. */
  public static final FeedPosition START = new FeedPosition(Instant.EPOCH, "", 0, 0, Map.of());

  /** The table of the events. */
  public static final String EVENTS = "normalized_events";

  /** The server's start is computed from two values in whole seconds. */
  private static final int MAX_START_JITTER_SECONDS = 2;

  /**
   * In a table's version, the hashes of two adjacent parts cancel out where the parts meet, so
   * their merge does not change it. Names that start with a dot belong to the refreshes of derived
   * tables.
   */
  private static final String QUERY =
      """
      SELECT now64(3) AS read_at, serverUUID() AS server, toInt64(now()) - uptime() AS server_start,
          sum(definition) AS definitions,
          CAST(groupArrayIf((table, (table, id, replicated, version, parts, mutations, sweeps)), id != ''), 'Map(String, Tuple(
              name String, uuid String, replicated Bool, version Int64,
              parts Array(Tuple(partition String, first Int64, last Int64, mutation Int64)),
              mutations Int64, sweeps Map(String, Int64)))') AS by_table
      FROM (
          SELECT table, sumIf(hash, kind = 'table') AS definition, sum(hash) AS version,
              maxIf(label, kind = 'table') AS id, max(kind = 'table' AND flag) AS replicated,
              arraySort(groupArrayIf(part, kind = 'part')) AS parts,
              sumIf(hash, kind = 'mutation' AND label = '') AS mutations,
              groupArrayIf((part.1, toInt64OrZero(label)), kind = 'mutation' AND label != '' AND flag) AS sweeps
          FROM (
              SELECT 'part' AS kind, table,
                  toInt64(cityHash64(partition_id, max_block_number + 1) - cityHash64(partition_id, min_block_number)) AS hash,
                  (partition_id, min_block_number, max_block_number,
                      if(data_version = min_block_number, 0, toInt64(data_version))) AS part,
                  '' AS label, 0 AS flag
              FROM system.parts WHERE database = currentDatabase() AND rows > 0 AND active
              UNION ALL
              SELECT 'mutation', table, toInt64(cityHash64(mutation_id, is_done)), (mutation_id, 0, 0, 0), ${swept_from}, is_done
              FROM system.mutations WHERE database = currentDatabase()
              UNION ALL
              SELECT 'table', if(database = currentDatabase(), name, ''), toInt64(cityHash64(name, uuid, comment)), ('', 0, 0, 0),
                  if(database = currentDatabase() AND endsWith(engine, 'MergeTree'), toString(uuid), ''),
                  startsWith(engine, 'Replicated')
              FROM system.tables
              WHERE database IN (currentDatabase(), currentDatabase() || '_own') AND NOT startsWith(name, '.'))
          GROUP BY table)""";

  /** Reads the current position with one query, as the writer or the auditor. */
  public static FeedPosition read(ClickHouseClient client) {
    return client.one(
        Sql.of(QUERY).with("swept_from", ErasureLabel.FIRST_BLOCK), FeedPosition.class);
  }

  /** Returns the names of the MergeTree tables, also of the empty ones. */
  public Set<String> tables() {
    return byTable.keySet();
  }

  /** Returns the position of one table. A table that does not exist has no parts. */
  public TablePosition table(String name) {
    return byTable.getOrDefault(
        name, new TablePosition(name, "", false, 0, List.of(), 0, Map.of()));
  }

  /** Returns the ids of the partitions that have events. */
  public Set<String> eventPartitions() {
    return table(EVENTS).lastBlocks().keySet();
  }

  /**
   * Returns a number that changes with each insert and removal in a table, and at the start and the
   * end of each mutation. A merge changes it only if it closes a gap in the block numbers.
   */
  public long version(String table) {
    return table(table).version();
  }

  /**
   * Returns false after a restart or a failover. Then rows may have vanished, and their block
   * numbers may have been given to other rows.
   */
  public boolean isSameServerRun(FeedPosition earlier) {
    return server.equals(earlier.server)
        && Math.abs(serverStart - earlier.serverStart) <= MAX_START_JITTER_SECONDS;
  }

  /** Returns whether any of some tables may have changed since an earlier position. */
  public boolean hasChanged(FeedPosition earlier, Collection<String> tables) {
    return !isSameServerRun(earlier)
        || tables.stream().anyMatch(name -> version(name) != earlier.version(name));
  }
}
