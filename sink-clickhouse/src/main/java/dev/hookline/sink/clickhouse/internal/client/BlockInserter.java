package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.BlockNotWrittenException;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inserts blocks, with retries. Each retry sends the same bytes with the same token, so the server
 * can discard a duplicate.
 */
public final class BlockInserter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BlockInserter.class);
  private static final int NOT_ENOUGH_SPACE = 243;
  private static final int MAX_ERROR_CHARS = 1500;

  /**
   * How many retries must fail before a block may be skipped, because a retryable error is often
   * not caused by the block.
   */
  private static final int MIN_RETRIES_BEFORE_SKIP = 3;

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
   * Inserts a block, and returns once it is in the table or an operator has skipped it.
   *
   * @param budget the retry budget, which earlier blocks may have partly used
   * @throws BlockNotWrittenException if the server rejects the block or the budget is exhausted
   * @throws InterruptedException if Flink cancels the task
   */
  public void insert(SealedBlock block, RetryBudget budget)
      throws BlockNotWrittenException, InterruptedException {
    budget.nextRequest();
    try {
      insertWithRetries(block, budget);
    } finally {
      metrics.ended(block);
    }
  }

  private void insertWithRetries(SealedBlock block, RetryBudget budget)
      throws BlockNotWrittenException, InterruptedException {
    while (true) {
      long started = System.nanoTime();
      if (!(attempts.insert(block) instanceof Failed failed)) {
        metrics.written(block, Duration.ofNanos(System.nanoTime() - started));
        return;
      }
      if (!failed.kind().isRetried()) {
        skipOrFail(block, failed, "the server rejects it");
        return;
      }
      if (budget.failedAttempts() >= MIN_RETRIES_BEFORE_SKIP && skip(block, failed)) {
        return;
      }
      LOG.warn(
          "{} into {}: attempt {} failed ({}, code {}): {}",
          block,
          target,
          budget.failedAttempts() + 1,
          failed.kind(),
          failed.code(),
          failed.cause().toString());
      metrics.retried(block, failed.kind(), describe(block, failed, "the sink retries it"));
      if (!budget.backOffIfAllowed()) {
        skipOrFail(
            block,
            failed,
            "retryBudget is exhausted after %d ms and %d attempts"
                .formatted(budget.spent().toMillis(), budget.failedAttempts()));
        return;
      }
      metrics.resent();
    }
  }

  private void skipOrFail(SealedBlock block, Failed failed, String reason)
      throws BlockNotWrittenException {
    if (!skip(block, failed)) {
      String saved = isSkippable(failed) ? "; " + rejectedBlocks.save(block, failed) : "";
      throw new BlockNotWrittenException(
          describe(block, failed, reason + saved), failed.code(), failed.cause());
    }
  }

  private boolean skip(SealedBlock block, Failed failed) {
    return isSkippable(failed) && rejectedBlocks.skipIfRequested(block, failed);
  }

  /** Returns false for an unreachable server or a wrong configuration, which fail every block. */
  private static boolean isSkippable(Failed failed) {
    return failed.code() != 0 && failed.kind() != FailureKind.MISCONFIGURED;
  }

  /**
   * Describes a failure and its fix in one line. Removes control characters, because the server's
   * message may quote a row.
   */
  private String describe(SealedBlock block, Failed failed, String reason) {
    String fix;
    if (failed.code() == NOT_ENOUGH_SPACE) {
      fix = "free space on ClickHouse's disk, and the rows are written";
    } else if (isSkippable(failed)) {
      fix =
          "fix the table, its views or the server's limits, and the rows are written; or, "
              + rejectedBlocks.howToSkip();
    } else if (failed.kind() == FailureKind.MISCONFIGURED) {
      fix = "fix the table, the user's grants or the sink's settings";
    } else {
      fix = "make the server reachable, or raise requestTimeout if it is only slow";
    }
    return "%s was not written into %s: %s. Error (%s, code %d): %s What to do: %s"
        .formatted(
            block,
            target,
            reason,
            failed.kind(),
            failed.code(),
            truncate(String.valueOf(failed.cause().getMessage())),
            fix)
        .replaceAll("[\\s\\p{Cc}]+", " ");
  }

  /**
   * Removes the middle of a long message, because the server puts the error at the start and the
   * failing view at the end.
   */
  private static String truncate(String error) {
    int half = MAX_ERROR_CHARS / 2;
    return error.length() <= MAX_ERROR_CHARS
        ? error
        : error.substring(0, half) + " … " + error.substring(error.length() - half);
  }

  /** Aborts a running insert. Another thread may call it. */
  @Override
  public void close() {
    attempts.close();
  }
}
