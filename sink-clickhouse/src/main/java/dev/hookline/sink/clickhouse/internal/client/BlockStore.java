package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/** The operations on the target table that {@link VerifyingInserter} needs. */
public interface BlockStore {

  /**
   * Makes one attempt to insert a block, with a timeout.
   *
   * @param deduplicationToken the server discards a block with a known token
   */
  InsertOutcome insert(SealedBlock block, String deduplicationToken) throws InterruptedException;

  /** Whether the table has a row of the block. */
  boolean contains(SealedBlock block) throws QueryFailedException, InterruptedException;

  /** Counts the block's rows in the parts that were written since it was sealed. */
  BlockFinder.Found findRecent(SealedBlock block) throws QueryFailedException, InterruptedException;

  /** Waits until this replica has fetched the parts that the other replicas have written. */
  void syncReplica() throws QueryFailedException, InterruptedException;

  /** Reads the table's engine, and whether the server has restarted since the block was sealed. */
  TableState stateSince(SealedBlock block) throws QueryFailedException, InterruptedException;
}
