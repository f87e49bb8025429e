package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;

/**
 * Exponential backoff within a time budget that several requests can share.
 *
 * <p>A request uses up the budget only if one of its attempts fails, and then from its first
 * attempt until it succeeds. A slow server that accepts every block therefore never exhausts the
 * budget.
 */
public final class RetryBudget {
  private static final int MAX_DOUBLINGS = 30;

  private final RetryPolicy policy;
  private final TimeSource time;
  private final DoubleSupplier random;
  private long started;
  private Duration spentBefore = Duration.ZERO;
  private int failedAttempts;

  /** Starts with the full budget. */
  public RetryBudget(RetryPolicy policy) {
    this(policy, TimeSource.SYSTEM, () -> ThreadLocalRandom.current().nextDouble());
  }

  /**
   * Like {@link #RetryBudget(RetryPolicy)}, for tests.
   *
   * @param random the jitter, from 0 (inclusive) to 1 (exclusive)
   */
  public RetryBudget(RetryPolicy policy, TimeSource time, DoubleSupplier random) {
    this.policy = policy;
    this.time = time;
    this.random = random;
    this.started = time.nanoTime();
  }

  /** Starts the next request. Resets the backoff, but not the budget. */
  void nextRequest() {
    if (failedAttempts > 0) {
      spentBefore = spent();
      failedAttempts = 0;
    }
    started = time.nanoTime();
  }

  /**
   * Backs off after a failed attempt.
   *
   * @return false, without waiting, if the backoff would exceed the budget
   */
  public boolean backOffIfAllowed() throws InterruptedException {
    failedAttempts++;
    Duration wait = backoff();
    if (spent().plus(wait).compareTo(policy.budget()) > 0) {
      return false;
    }
    time.sleep(wait);
    return true;
  }

  /**
   * Returns a backoff that doubles with each attempt. Up to half of it is random, so that tasks do
   * not retry at the same time.
   */
  private Duration backoff() {
    long doubled =
        policy.initialBackoff().toMillis() << Math.min(failedAttempts - 1, MAX_DOUBLINGS);
    long maxMillis = Math.min(doubled, policy.maxBackoff().toMillis());
    return Duration.ofMillis(maxMillis - (long) (random.getAsDouble() * maxMillis / 2));
  }

  /** Failed attempts of the current request. */
  int failedAttempts() {
    return failedAttempts;
  }

  /** The spent part of the budget, including the current request. */
  Duration spent() {
    return spentBefore.plusNanos(time.nanoTime() - started);
  }
}
