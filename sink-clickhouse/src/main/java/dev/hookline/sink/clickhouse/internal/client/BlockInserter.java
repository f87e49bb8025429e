package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.BlockNotWrittenException;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inserts blocks, with retries. Each retry sends the same bytes under the same token, which the
 * server drops if it has them.
 */
public final class BlockInserter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BlockInserter.class);

  private final InsertAttempt attempts;
  private final TargetTable target;
  private final Supplier<Retries> retries;
  private final RefusedBlocks refusedBlocks;
  private final InsertMetrics metrics;

  /**
   * An inserter that owns {@code attempts}.
   *
   * @param target for messages
   * @param retries gives a new budget each time
   */
  public BlockInserter(
      InsertAttempt attempts,
      TargetTable target,
      Supplier<Retries> retries,
      RefusedBlocks refusedBlocks,
      InsertMetrics metrics) {
    this.attempts = attempts;
    this.target = target;
    this.retries = retries;
    this.refusedBlocks = refusedBlocks;
    this.metrics = metrics;
  }

  /** A new budget, for one or several blocks. */
  public Retries newRetries() {
    return retries.get();
  }

  /**
   * Returns when the block is in the table.
   *
   * @param budget shared with the blocks before this one
   * @throws BlockNotWrittenException if the server refuses the block or the budget is spent
   * @throws InterruptedException if Flink cancels the task
   */
  public void insert(SealedBlock block, Retries budget)
      throws BlockNotWrittenException, InterruptedException {
    budget.nextRequest();
    while (true) {
      long started = System.nanoTime();
      if (!(attempts.insert(block) instanceof Failed failed)) {
        metrics.written(block, Duration.ofNanos(System.nanoTime() - started));
        return;
      }
      if (!failed.kind().isRetried()) {
        throw refused(block, failed);
      }
      LOG.warn(
          "{} into {}: attempt {} failed ({}, code {}): {}",
          block,
          target,
          budget.failedAttempts() + 1,
          failed.kind(),
          failed.code(),
          failed.cause().toString());
      metrics.retried(failed.kind());
      if (!budget.waitForNext()) {
        throw budgetSpent(block, failed, budget);
      }
      metrics.resent();
    }
  }

  private BlockNotWrittenException refused(SealedBlock block, Failed failed) {
    String fix =
        failed.kind() == FailureKind.REFUSED_DATA
            ? "the rows match the sink's schema, so check the table and its views; "
                + refusedBlocks.save(block, target, failed)
            : "fix the table, the user's rights or the sink's settings, then restart the job";
    return new BlockNotWrittenException(
        "%s, sealed at %s with content hash %s, was refused by %s (%s, code %d): %s; %s"
            .formatted(
                block,
                Instant.ofEpochMilli(block.sealedAtMillis()),
                HexFormat.of().formatHex(block.contentHash()),
                target,
                failed.kind(),
                failed.code(),
                failed.cause().getMessage(),
                fix),
        failed.code(),
        failed.cause());
  }

  private BlockNotWrittenException budgetSpent(SealedBlock block, Failed failed, Retries budget) {
    return new BlockNotWrittenException(
        "%s was not written into %s: retryBudget is spent after %d ms and %d attempts; the last one failed with %s, code %d: %s"
            .formatted(
                block,
                target,
                budget.spent().toMillis(),
                budget.failedAttempts(),
                failed.kind(),
                failed.code(),
                failed.cause().getMessage()),
        failed.code(),
        failed.cause());
  }

  /** Aborts a running insert. Another thread may call it. */
  @Override
  public void close() {
    attempts.close();
  }
}
