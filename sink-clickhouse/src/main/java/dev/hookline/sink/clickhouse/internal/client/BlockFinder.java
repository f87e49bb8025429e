package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import java.time.Duration;
import java.util.Map;

/**
 * Searches one table for the rows of a block, by the {@code ingest_block} column.
 *
 * <p>Without an index, a search reads every part. The blocks of a checkpoint end up in neighbouring
 * parts, however, so the finder starts at the part that held the previous block, and reads the
 * whole table only if it finds nothing there. Not thread-safe.
 */
public final class BlockFinder {
  /**
   * Extracts the number of the latest insert in a part, which is the third segment of its name
   * (partition_first_last_level).
   */
  private static final String PART_NUMBER = "toInt64OrZero(splitByChar('_', _part)[3])";

  private static final String FIND_BLOCK =
      """
      WITH %s AS _part_number
      SELECT count() AS found_rows, max(_part_number) AS last_part
      FROM {database:Identifier}.{table:Identifier}
      WHERE ingest_block = {block:String} AND _part_number >= {first_part:Int64}""";

  /**
   * Finds the lowest part number among recently modified parts. This survives merges, because a
   * merged part gets a new modification time and the highest number of its source parts.
   */
  private static final String FIRST_RECENT_PART =
      """
      SELECT ifNull(minOrNull(max_block_number), toInt64(9223372036854775807)) AS first_part
      FROM system.parts
      WHERE database = {database:String} AND table = {table:String} AND active
          AND modification_time >= toDateTime({since:Int64})""";

  /** How far the clock that sealed a block may be ahead of the server's. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

  /**
   * How many inserts earlier than the previous block a block may have arrived, because inserts run
   * in parallel.
   */
  private static final int MAX_REORDERING = 16;

  private final ServerConnection server;
  private final String database;
  private final String table;
  private long firstPart;

  /**
   * The result of a search.
   *
   * @param rows how many rows of the block the table has
   * @param firstPart the lowest part number that was searched; 0 if all parts were searched
   */
  public record Found(long rows, long firstPart) {
    /** Returns an SQL condition that limits a query to the parts that were searched. */
    public String partFilter() {
      return PART_NUMBER + " >= " + firstPart;
    }
  }

  /** Creates a finder for a table. */
  public BlockFinder(ServerConnection server, String database, String table) {
    this.server = server;
    this.database = database;
    this.table = table;
  }

  /** Whether the table has a row of the block. */
  public boolean contains(SealedBlock block) throws QueryFailedException, InterruptedException {
    long nearby = firstPart > 0 ? count(block, firstPart) : findRecent(block).rows();
    return nearby > 0 || count(block, 0) > 0;
  }

  /**
   * Counts the block's rows in the parts that were written since the block was sealed. This avoids
   * a full scan for a missing block, unless the user may not read {@code system.parts}.
   */
  public Found findRecent(SealedBlock block) throws QueryFailedException, InterruptedException {
    // A sealing time in the future means that a clock is wrong, so search all parts.
    long sealedAt =
        block.sealedAtMillis() > System.currentTimeMillis() ? 0 : block.sealedAtMillis();
    long since = Math.max(0, sealedAt - MAX_CLOCK_SKEW.toMillis()) / 1000;
    Map<String, Object> parameters = Map.of("database", database, "table", table, "since", since);
    long fromPart = 0;
    try {
      fromPart = server.query(FIRST_RECENT_PART, parameters).get(0).getLong("first_part");
    } catch (QueryFailedException e) {
      if (e.kind() != FailureKind.MISCONFIGURED) {
        throw e;
      }
    }
    return new Found(count(block, fromPart), fromPart);
  }

  private long count(SealedBlock block, long fromPart)
      throws QueryFailedException, InterruptedException {
    Map<String, Object> parameters =
        Map.of(
            "database", database, "table", table, "block", block.token(), "first_part", fromPart);
    GenericRecord result = server.query(FIND_BLOCK.formatted(PART_NUMBER), parameters).get(0);
    long rows = result.getLong("found_rows");
    if (rows > 0) {
      firstPart = Math.max(fromPart, result.getLong("last_part") - MAX_REORDERING);
    }
    return rows;
  }
}
