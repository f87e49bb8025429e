package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import java.util.Map;

/**
 * Looks for the rows of blocks in one table, by their column {@code ingest_block}.
 *
 * <p>Without an index a search reads every part. But the blocks of a checkpoint are in neighbouring
 * parts. So the finder starts at the part of the previous block, and reads the whole table only if
 * that finds no row. Not thread-safe.
 */
public final class BlockFinder {
  /** A part's name is partition_first_last_level. Its third segment numbers its latest insert. */
  private static final String FIND_BLOCK =
      """
      WITH toInt64OrZero(splitByChar('_', _part)[3]) AS _part_number
      SELECT count() AS found_rows, max(_part_number) AS last_part
      FROM %s
      WHERE ingest_block = {block:String} AND _part_number >= {first_part:Int64}""";

  /** How many inserts a block may precede the previous one, because inserts run in parallel. */
  private static final int MAX_REORDERING = 16;

  private final ServerConnection server;
  private final String table;
  private long firstPart;

  /** Creates a finder for a table, whose name must be quoted. */
  public BlockFinder(ServerConnection server, String table) {
    this.server = server;
    this.table = table;
  }

  /** Whether the table has a row of the block. */
  public boolean contains(SealedBlock block) throws QueryFailedException, InterruptedException {
    return (firstPart > 0 && find(block, firstPart)) || find(block, 0);
  }

  private boolean find(SealedBlock block, long fromPart)
      throws QueryFailedException, InterruptedException {
    Map<String, Object> parameters = Map.of("block", block.token(), "first_part", fromPart);
    GenericRecord result = server.query(FIND_BLOCK.formatted(table), parameters).get(0);
    if (result.getLong("found_rows") == 0) {
      return false;
    }
    firstPart = result.getLong("last_part") - MAX_REORDERING;
    return true;
  }
}
