package dev.hookline.clients;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sleeps and measures elapsed time. Tests replace it to skip the wait. */
public interface Sleeper {

  /** The real implementation, which uses {@link System#nanoTime} and blocks the thread. */
  Sleeper SYSTEM =
      new Sleeper() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
          TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        }
      };

  /** Returns a monotonic time, like {@link System#nanoTime}. */
  long nanoTime();

  void sleep(Duration duration) throws InterruptedException;

  /**
   * Polls until the condition holds, and then returns true. Returns false once {@link #nanoTime}
   * has passed the deadline.
   */
  default boolean pollUntil(long deadlineNanos, Duration interval, BooleanSupplier condition)
      throws InterruptedException {
    while (!condition.getAsBoolean()) {
      long remaining = deadlineNanos - nanoTime();
      if (remaining <= 0) {
        return false;
      }
      sleep(Duration.ofNanos(Math.min(remaining, interval.toNanos())));
    }
    return true;
  }

  /** Blocks for the duration, and turns an interrupt into a {@link HooklineException}. */
  default void sleepOrFail(Duration duration) {
    try {
      sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted", e);
    }
  }
}
