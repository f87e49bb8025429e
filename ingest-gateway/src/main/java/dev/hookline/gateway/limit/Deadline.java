package dev.hookline.gateway.limit;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The deadline of a request, measured from the arrival of its headers. */
public record Deadline(long endNanos) {

  public static Deadline in(Duration timeout) {
    return new Deadline(System.nanoTime() + timeout.toNanos());
  }

  /**
   * Returns a future with the given future's result, or with the fallback if the deadline passes
   * first. The given future is not cancelled.
   */
  public <T> CompletableFuture<T> limit(CompletableFuture<T> future, T fallback) {
    return future.copy().completeOnTimeout(fallback, remaining().toNanos(), TimeUnit.NANOSECONDS);
  }

  /** The remaining time; never negative. */
  public Duration remaining() {
    return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
  }
}
