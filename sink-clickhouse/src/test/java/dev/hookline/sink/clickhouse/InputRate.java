package dev.hookline.sink.clickhouse;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.flink.api.connector.source.SourceSplit;
import org.apache.flink.api.connector.source.util.ratelimit.GuavaRateLimiter;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiter;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;

/**
 * Rate-limits the input of the most recently started job until {@link #release()}. The first rows
 * are not limited, so that the table soon has some. The rest is slow, so that the input outlasts
 * the test's steps on any machine.
 */
final class InputRate {
  /** Rows per subtask that are not rate-limited. */
  private static final int FIRST_ROWS = 500;

  /** Per subtask, after the first rows. */
  private static final double ROWS_PER_SECOND = 10;

  private static volatile boolean released;

  private InputRate() {}

  /** Returns the rate limiter for the source of the next job. */
  static <S extends SourceSplit> RateLimiterStrategy<S> slow() {
    released = false;
    return parallelism -> new Limiter<>(new GuavaRateLimiter<>(ROWS_PER_SECOND));
  }

  /** Removes the rate limit. */
  static void release() {
    released = true;
  }

  private static final class Limiter<S extends SourceSplit> implements RateLimiter<S> {
    private final RateLimiter<S> slow;
    private int first = FIRST_ROWS;

    Limiter(RateLimiter<S> slow) {
      this.slow = slow;
    }

    @Override
    public CompletionStage<Void> acquire(int rows) {
      if (released || first > 0) {
        first -= rows;
        return CompletableFuture.completedFuture(null);
      }
      return slow.acquire(rows);
    }
  }
}
