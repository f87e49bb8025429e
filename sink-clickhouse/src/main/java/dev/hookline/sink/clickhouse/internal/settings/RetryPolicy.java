package dev.hookline.sink.clickhouse.internal.settings;

import java.io.Serializable;
import java.time.Duration;
import java.util.Objects;

/**
 * How long and how often to retry.
 *
 * @param budget total time for retries before the job fails
 * @param initialBackoff the wait before the first retry; doubles with each retry
 * @param maxBackoff the maximum wait between two attempts
 */
public record RetryPolicy(Duration budget, Duration initialBackoff, Duration maxBackoff)
    implements Serializable {
  /** A budget of 60 s, and a backoff from 100 ms to 3 s. */
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(Duration.ofSeconds(60), Duration.ofMillis(100), Duration.ofSeconds(3));

  /** Rejects a negative budget. */
  public RetryPolicy {
    Objects.requireNonNull(budget, "retryBudget");

    if (budget.isNegative()) {
      throw new IllegalArgumentException("retryBudget is " + budget + " and must not be negative");
    }
  }

  /** Returns a policy with this budget and the default backoff. */
  public static RetryPolicy withBudget(Duration budget) {
    return new RetryPolicy(budget, DEFAULT.initialBackoff(), DEFAULT.maxBackoff());
  }
}
