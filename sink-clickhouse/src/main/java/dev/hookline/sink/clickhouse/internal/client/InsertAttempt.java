package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;

/** Tries once to insert a block. */
@FunctionalInterface
public interface InsertAttempt extends AutoCloseable {

  /** Makes the attempt, with a timeout. The same block may be inserted again. */
  InsertOutcome insert(SealedBlock block) throws InterruptedException;

  /** Aborts a running attempt. Another thread may call it. */
  @Override
  default void close() {}
}
