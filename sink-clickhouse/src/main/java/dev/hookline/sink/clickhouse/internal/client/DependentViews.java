package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/** The materialized views that an insert into the table triggers. */
@FunctionalInterface
public interface DependentViews {

  /**
   * Adds the rows of a block to each view that is missing them.
   *
   * @param block must have been sent again, and be in the table
   */
  void repair(SealedBlock block) throws QueryFailedException, InterruptedException;

  /**
   * Completes the views from the table's rows, so that the block need not be sent again.
   *
   * @param found the block's rows in the table
   * @return false if a view may need the insert itself
   */
  default boolean completeWithoutInsert(SealedBlock block, BlockFinder.Found found)
      throws QueryFailedException, InterruptedException {
    return false;
  }
}
