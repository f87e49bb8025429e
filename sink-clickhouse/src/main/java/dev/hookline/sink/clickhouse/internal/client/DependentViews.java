package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/** The materialized views that an insert into the table triggers. */
@FunctionalInterface
public interface DependentViews {

  /**
   * Adds the rows of a block to each view that is missing them.
   *
   * @param block must be in the table
   */
  void repair(SealedBlock block) throws QueryFailedException, InterruptedException;
}
