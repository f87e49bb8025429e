package dev.hookline.jobs.ha;

import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.runtime.checkpoint.CheckpointIDCounter;
import org.apache.flink.util.FlinkException;

/**
 * Wraps Flink's checkpoint id counter, and sets it to a negative value when the job reaches a
 * globally terminal state. Such a job must not restart from its checkpoints, because ClickHouse may
 * be ahead of them: stopping a job commits the rows of a savepoint, which is newer than any
 * checkpoint.
 */
record EndMarkingCounter(CheckpointIDCounter flink) implements CheckpointIDCounter {

  /**
   * Marks an ended job. The value is so low that it stays negative if a checkpoint that was just
   * being triggered still increments it.
   */
  private static final int ENDED = Integer.MIN_VALUE;

  @Override
  public void start() throws Exception {
    flink.start();
    if (flink.get() < 0) {
      throw new FlinkException(
          "cannot start: the job was cancelled, stopped or has failed for good, so ClickHouse may be"
              + " ahead of its checkpoints. "
              + GuardedRecovery.REMEDY);
    }
  }

  @Override
  public CompletableFuture<Void> shutdown(JobStatus status) {
    if (status.isGloballyTerminalState()) {
      try {
        flink.setCount(ENDED);
      } catch (Exception e) {
        return CompletableFuture.failedFuture(e);
      }
    }
    return flink.shutdown(JobStatus.SUSPENDED);
  }

  @Override
  public long getAndIncrement() throws Exception {
    return flink.getAndIncrement();
  }

  @Override
  public long get() {
    return flink.get();
  }

  @Override
  public void setCount(long count) throws Exception {
    flink.setCount(count);
  }
}
