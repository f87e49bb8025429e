package dev.hookline.clients.clickhouse;

import java.util.List;

/**
 * Bounds the memory of queries that read payloads. ClickHouse sizes a block by the rows that it has
 * read so far, so after many small payloads it reads hundreds of large ones at once.
 */
public final class PayloadBlocks {
  /** The rows of a block if the payloads are small. */
  public static final int MAX_ROWS = 1024;

  /** A thread needs about three times this much memory for such a block. */
  private static final long MAX_BYTES = 128 << 20;

  private static final String LARGEST =
      """
      SELECT payload_size FROM ${rows} AND payload_size > {small:UInt32} AND NOT payload.null
      ORDER BY payload_size DESC LIMIT {max_rows:UInt32} SETTINGS max_block_size = 65536""";

  private PayloadBlocks() {}

  /** Returns a copy of the client whose blocks have the size of {@link #rowsPerBlock}. */
  public static ClickHouseClient limit(ClickHouseClient client, Sql rows) {
    return client.plusSetting("max_block_size", Integer.toString(rowsPerBlock(client, rows)));
  }

  /**
   * Returns how many rows fit into a block, even if the largest payloads lie next to each other.
   *
   * @param rows a table with payloads and a condition, such as {@code rejected_events WHERE true}
   */
  public static int rowsPerBlock(ClickHouseClient client, Sql rows) {
    List<Long> largest =
        client.list(
            Sql.of(LARGEST)
                .with("rows", rows)
                .bind("small", MAX_BYTES / MAX_ROWS)
                .bind("max_rows", MAX_ROWS),
            Long.class);
    long bytes = 0;
    for (int i = 0; i < largest.size(); i++) {
      bytes += largest.get(i);
      if (bytes > MAX_BYTES) {
        return Math.max(1, i);
      }
    }
    return MAX_ROWS;
  }
}
