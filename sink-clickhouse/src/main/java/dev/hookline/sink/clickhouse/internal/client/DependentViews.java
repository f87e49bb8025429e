package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/** The materialized views that an insert into the table triggers. */
@FunctionalInterface
public interface DependentViews {

  /**
   * Adds the rows of a block to each view that is missing them.
   *
   * @param block a block that has been sent again and is now in the table
   */
  void repair(SealedBlock block) throws QueryFailedException, InterruptedException;

  /**
   * Backfills the views from the table's rows, so that the block need not be sent again.
   *
   * @param found the result of the search for the block in the table
   * @return false if a view cannot be backfilled, and so may need the block to be sent again
   */
  default boolean completeWithoutInsert(SealedBlock block, BlockFinder.Found found)
      throws QueryFailedException, InterruptedException {
    return false;
  }
}
