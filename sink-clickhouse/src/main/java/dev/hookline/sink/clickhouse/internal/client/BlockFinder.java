package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/**
 * Looks for the rows of blocks in one table, by their column {@code ingest_block}.
 *
 * <p>Without an index a search reads every part. But the blocks of a checkpoint are in neighbouring
 * parts. So it first reads the parts from the previous block on, and the whole table only if they
 * have no row. Not thread-safe.
 */
public final class BlockFinder {
  /** The number of a part's latest insert. A part's name is partition_first_last_level. */
  private static final String PART_NUMBER = "toInt64OrZero(splitByChar('_', _part)[3])";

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
    return (firstPart > 0 && find(block, " AND " + PART_NUMBER + " >= " + firstPart))
        || find(block, "");
  }

  private boolean find(SealedBlock block, String parts)
      throws QueryFailedException, InterruptedException {
    GenericRecord found =
        server
            .query(
                "SELECT count() AS c, max(%s) AS part FROM %s WHERE %s = '%s'%s"
                    .formatted(PART_NUMBER, table, TableSchema.INGEST_BLOCK, block.token(), parts))
            .get(0);
    if (found.getLong("c") == 0) {
      return false;
    }
    firstPart = found.getLong("part") - MAX_REORDERING;
    return true;
  }
}
