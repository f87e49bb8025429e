package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.check.CheckedConnection;
import dev.hookline.sink.clickhouse.internal.client.InsertMetrics;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.CommitterInitContext;

/**
 * Inserts the blocks of a completed checkpoint.
 *
 * <p>After a restore Flink passes the blocks of the restored checkpoint again, even if they were
 * committed long ago. They are sent again with the same bytes and tokens.
 *
 * <p>{@link #commit} returns when all blocks are in the table. Otherwise it throws, which fails the
 * job and leaves the blocks in the checkpoint. It retries by itself and does not use the signals of
 * {@code CommitRequest}: {@code signalFailedWith…} drops the block silently, and {@code retryLater}
 * retries ten times within milliseconds.
 */
public final class BlockCommitter implements Committer<SealedBlock> {
  /** How far the clock of another TaskManager, which sealed a block, may be ahead. */
  private static final long MAX_CLOCK_SKEW_MILLIS = 60_000;

  private final ParallelInserter inserter;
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
      InsertMetrics metrics,
      UncommittedBlocks uncommitted,
      long restoredAtMillis) {
    this.inserter = inserter;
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
      SinkSettings settings, UUID sinkId, CommitterInitContext context) {
    InsertMetrics metrics = new InsertMetrics(context.metricGroup());
    boolean restored = context.getRestoredCheckpointId().isPresent();
    long restoredAtMillis = restored ? System.currentTimeMillis() : 0;
    long unverifiedBeforeMillis = restored ? restoredAtMillis + MAX_CLOCK_SKEW_MILLIS : 0;
    return new BlockCommitter(
        new ParallelInserter(
            () -> CheckedConnection.open(settings, unverifiedBeforeMillis).inserter(metrics),
            settings.parallelInserts()),
        metrics,
        UncommittedBlocks.ofCommitter(UncommittedBlocks.Key.of(sinkId, context)),
        restoredAtMillis);
  }

  @Override
  public void commit(Collection<CommitRequest<SealedBlock>> requests)
      throws IOException, InterruptedException {
    if (requests.isEmpty()) {
      return;
    }
    List<SealedBlock> blocks = requests.stream().map(CommitRequest::getCommittable).toList();
    for (SealedBlock block : blocks) {
      // The writer of this attempt may have sealed blocks before the committer was created.
      if (block.sealedAtMillis() < restoredAtMillis && !uncommitted.contains(block.token())) {
        metrics.resent();
      }
    }
    inserter.insert(blocks, block -> uncommitted.committed(block.token()));
  }

  @Override
  public void close() {
    try {
      inserter.close();
    } finally {
      uncommitted.release();
    }
  }
}
