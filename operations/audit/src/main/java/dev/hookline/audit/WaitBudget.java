package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The deadline that all waits of one audit share. Its clock stops between the waits, because the
 * comparisons of a large installation take longer than any sensible timeout. Not thread-safe.
 */
public final class WaitBudget {

  /** A wait that ends after its timeout at the latest. */
  public interface Wait<T> {
    /** Waits, and sleeps only through the sleeper. */
    T run(Duration timeout, Sleeper sleeper) throws InterruptedException;
  }

  private final Sleeper sleeper;
  private Duration remaining;

  /** Creates a budget that measures the time with the sleeper. */
  public WaitBudget(Duration total, Sleeper sleeper) {
    this.remaining = total;
    this.sleeper = sleeper;
  }

  /** Sleeps, but not beyond the deadline, and returns whether any time is left. */
  boolean sleep(Duration time) throws InterruptedException {
    return spend(
        (timeout, clock) -> {
          clock.sleep(Collections.min(List.of(time, timeout)));
          return timeout.compareTo(time) > 0;
        });
  }

  /** Runs a wait with the time that the earlier waits have left. */
  public <T> T spend(Wait<T> wait) throws InterruptedException {
    long start = sleeper.nanoTime();
    T result = wait.run(remaining.isNegative() ? Duration.ZERO : remaining, sleeper);
    remaining = remaining.minusNanos(sleeper.nanoTime() - start);
    return result;
  }
}
