package dev.hookline.standalone.servers.process;

import dev.hookline.standalone.servers.StandaloneException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

public final class BoundedWait {
  private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

  private BoundedWait() {}

  /**
   * Checks the condition every 50 ms until it holds.
   *
   * @param what the condition in words, such as {@code "the broker to register"}
   * @throws StandaloneException if the timeout passes or the thread is interrupted
   */
  public static void until(String what, Duration timeout, BooleanSupplier condition) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new StandaloneException("interrupted while waiting for " + what);
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new StandaloneException(
            "timed out after " + timeout.toMillis() + " ms waiting for " + what);
      }
      LockSupport.parkNanos(STEP_NANOS);
    }
  }
}
