package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/** The materialized views that an insert into the table triggers. */
@FunctionalInterface
public interface DependentViews {

  /**
   * Adds the rows of a block to each view that is missing them.
   *
   * @param block must be in the table
   * @param rows the block's rows in the table; more than the block has if it is stored twice
   */
  void repair(SealedBlock block, long rows) throws QueryFailedException, InterruptedException;
}
