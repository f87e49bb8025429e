package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.BlockNotWrittenException;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.check.ShardConnections;
import dev.hookline.sink.clickhouse.internal.client.InsertMetrics;
import dev.hookline.sink.clickhouse.internal.files.CommitLog;
import dev.hookline.sink.clickhouse.internal.files.RerunGuard;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.Committer.CommitRequest;
import org.apache.flink.api.connector.sink2.CommitterInitContext;

/**
 * Inserts the blocks of a completed checkpoint.
 *
 * <p>After a restore, Flink passes in the blocks of the restored checkpoint again, even if they
 * were committed long ago. Unless the {@link CommitLog} knows that, they are sent with the same
 * bytes and tokens.
 *
 * <p>{@link #commit} either returns with all blocks in the table, or throws, which fails the job
 * and leaves the blocks in the checkpoint. It does its own retries instead of using {@code
 * CommitRequest}, because {@code signalFailedWith…} silently drops the block, and {@code
 * retryLater} uses up its ten retries within milliseconds.
 */
public final class BlockCommitter implements Committer<PendingBlock> {
  /** How far the clock of the TaskManager that sealed a block may be ahead of this one's. */
  private static final long MAX_CLOCK_SKEW_MILLIS = 60_000;

  private final ParallelInserter inserter;
  private final CommitLog log;
  private final Optional<RerunGuard> guard;
  private final InsertMetrics metrics;
  private final UncommittedBlocks uncommitted;
  private final long restoredAtMillis;

  /**
   * Creates a committer that owns {@code inserter} and {@code uncommitted}.
   *
   * @param restoredAtMillis when the task was restored, in epoch millis; 0 if it was not
   */
  BlockCommitter(
      ParallelInserter inserter,
      CommitLog log,
      Optional<RerunGuard> guard,
      InsertMetrics metrics,
      UncommittedBlocks uncommitted,
      long restoredAtMillis) {
    this.inserter = inserter;
    this.log = log;
    this.guard = guard;
    this.metrics = metrics;
    this.uncommitted = uncommitted;
    this.restoredAtMillis = restoredAtMillis;
  }

  /**
   * Creates the committer of one subtask. It connects when there is a block to send.
   *
   * @param sinkId distinguishes the sinks of a job
   */
  public static BlockCommitter create(
      SinkSettings settings,
      UUID sinkId,
      JobCheckpoints checkpoints,
      CommitterInitContext context) {
    InsertMetrics metrics = new InsertMetrics(context.metricGroup());
    // A batch job has no checkpoint to restore, but it also repeats the commit after a failure.
    boolean restored =
        context.getRestoredCheckpointId().isPresent()
            || context.getTaskInfo().getAttemptNumber() > 0;
    long restoredAtMillis = restored ? System.currentTimeMillis() : 0;
    long unverifiedBeforeMillis = restored ? restoredAtMillis + MAX_CLOCK_SKEW_MILLIS : 0;
    CommitLog log =
        new CommitLog(checkpoints.blockFiles(settings), context.getRestoredCheckpointId());
    ParallelInserter.Opener opener =
        () -> {
          ShardConnections shards = ShardConnections.open(settings, unverifiedBeforeMillis);
          log.connected(shards.identities());
          return shards.inserter(metrics);
        };
    return new BlockCommitter(
        new ParallelInserter(opener, settings.parallelInserts()),
        log,
        checkpoints.rerunGuard(settings, context, context.metricGroup()),
        metrics,
        UncommittedBlocks.ofCommitter(UncommittedBlocks.Key.of(sinkId, context)),
        restoredAtMillis);
  }

  @Override
  public void commit(Collection<CommitRequest<PendingBlock>> requests)
      throws IOException, InterruptedException {
    if (requests.isEmpty()) {
      return;
    }
    List<PendingBlock> blocks = requests.stream().map(CommitRequest::getCommittable).toList();
    List<PendingBlock> restored = blocks.stream().filter(this::isRestored).toList();
    restored.forEach(block -> metrics.resent());
    // The blocks of a savepoint are never sealed again, so a cleanup must keep their rows.
    if (guard.isPresent() && (restored.isEmpty() || !log.hasRestoredCheckpoint())) {
      guard.get().beforeCommit(blocks);
    }
    uncommitted.commitStarted();
    try {
      log.begin(blocks);
      inserter.insert(blocks, log, this::written);
      log.end(blocks);
      if (!restored.isEmpty()) {
        log.flush();
      }
      blocks.forEach(block -> uncommitted.committed(block.token()));
    } catch (BlockNotWrittenException e) {
      // Unless Flink restarts the job, this is the only error that the user sees.
      throw guard
          .map(
              ofJob ->
                  new BlockNotWrittenException(
                      e.getMessage() + ". " + ofJob.cleanup(), e.code(), e))
          .orElse(e);
    } finally {
      uncommitted.commitEnded();
    }
  }

  /** This attempt's writer may also have sealed blocks before the committer was created. */
  private boolean isRestored(PendingBlock block) {
    return block.sealedAtMillis() < restoredAtMillis && !uncommitted.contains(block.token());
  }

  /**
   * Releases an in-memory block from the budget as soon as it is written. A block in a file counts
   * against {@code maxBlockFilesBytes} until the file is deleted.
   */
  private void written(PendingBlock block) {
    if (block instanceof SealedBlock) {
      uncommitted.committed(block.token());
    }
  }

  @Override
  public void close() {
    try {
      inserter.close();
      log.flush();
    } finally {
      uncommitted.release();
    }
  }
}
