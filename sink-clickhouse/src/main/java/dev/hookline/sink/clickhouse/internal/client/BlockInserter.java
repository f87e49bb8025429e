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
 * Inserts blocks, with retries. Each retry sends the same bytes with the same token, so the server
 * can discard a duplicate.
 */
public final class BlockInserter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BlockInserter.class);

  private final InsertAttempt attempts;
  private final TargetTable target;
  private final Supplier<RetryBudget> retries;
  private final RejectedBlockStore rejectedBlocks;
  private final InsertMetrics metrics;

  /**
   * Creates an inserter that owns {@code attempts}.
   *
   * @param target used in messages
   * @param retries returns a new budget on each call
   */
  public BlockInserter(
      InsertAttempt attempts,
      TargetTable target,
      Supplier<RetryBudget> retries,
      RejectedBlockStore rejectedBlocks,
      InsertMetrics metrics) {
    this.attempts = attempts;
    this.target = target;
    this.retries = retries;
    this.rejectedBlocks = rejectedBlocks;
    this.metrics = metrics;
  }

  /** Returns a new retry budget, for one or several blocks. */
  public RetryBudget newRetryBudget() {
    return retries.get();
  }

  /**
   * Inserts a block, and returns when it is in the table.
   *
   * @param budget shared with the preceding blocks
   * @throws BlockNotWrittenException if the server rejects the block or the budget is exhausted
   * @throws InterruptedException if Flink cancels the task
   */
  public void insert(SealedBlock block, RetryBudget budget)
      throws BlockNotWrittenException, InterruptedException {
    budget.nextRequest();
    while (true) {
      long started = System.nanoTime();
      if (!(attempts.insert(block) instanceof Failed failed)) {
        metrics.written(block, Duration.ofNanos(System.nanoTime() - started));
        return;
      }
      if (!failed.kind().isRetried()) {
        throw rejected(block, failed);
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
      if (!budget.backOffIfAllowed()) {
        throw budgetExhausted(block, failed, budget);
      }
      metrics.resent();
    }
  }

  private BlockNotWrittenException rejected(SealedBlock block, Failed failed) {
    String fix =
        failed.kind() == FailureKind.DATA_REJECTED
            ? "the rows match the sink's schema, so check the table and its views; "
                + rejectedBlocks.save(block, target, failed)
            : "fix the table, the user's grants or the sink's settings, then restart the" + " job";
    return new BlockNotWrittenException(
        "%s, sealed at %s with content hash %s, was rejected by %s (%s, code %d): %s; %s"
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

  private BlockNotWrittenException budgetExhausted(
      SealedBlock block, Failed failed, RetryBudget budget) {
    return new BlockNotWrittenException(
        ("%s was not written into %s: retryBudget is exhausted after %d ms and %d"
                + " attempts; the last one failed with %s, code %d: %s")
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
