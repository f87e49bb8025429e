package dev.hookline.simulator.traffic;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Configures Awaitility for use outside of tests. */
public final class Polling {

  private static final Duration INTERVAL = Duration.ofMillis(50);

  private Polling() {}

  /**
   * Returns a wait that polls at once, in the calling thread, and ignores uncaught exceptions of
   * other threads. An interrupt ends it with an undeclared {@link InterruptedException}.
   */
  public static ConditionFactory await(String what, Duration timeout) {
    return Awaitility.await(what)
        .atMost(timeout)
        .pollDelay(Duration.ZERO)
        .pollInterval(INTERVAL)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .failFast(() -> throwIfInterrupted(what));
  }

  /** Awaitility itself sleeps through interrupts. */
  private static boolean throwIfInterrupted(String what) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("while waiting for " + what);
    }
    return false;
  }
}
