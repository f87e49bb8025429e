package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import java.time.Duration;

/**
 * The deadline that all waits of one audit share. Its clock stops between the waits, because the
 * comparisons of a large installation take longer than any sensible timeout. Not thread-safe.
 */
final class WaitBudget {

  /** A wait that ends after its timeout at the latest. */
  interface Wait<T> {
    T run(Duration timeout) throws InterruptedException;
  }

  private final Sleeper sleeper;
  private Duration remaining;

  WaitBudget(Duration total, Sleeper sleeper) {
    this.remaining = total;
    this.sleeper = sleeper;
  }

  /** Runs a wait with the time that the earlier waits have left. */
  <T> T spend(Wait<T> wait) throws InterruptedException {
    long start = sleeper.nanoTime();
    T result = wait.run(remaining.isNegative() ? Duration.ZERO : remaining);
    remaining = remaining.minusNanos(sleeper.nanoTime() - start);
    return result;
  }
}
