package dev.hookline.standalone.traffic;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Configures Awaitility for use outside of tests. */
public final class Polling {

  private static final Duration INTERVAL = Duration.ofMillis(50);

  private Polling() {}

  /**
   * Returns an Awaitility condition factory that polls in the calling thread, without an initial
   * delay, and ignores uncaught exceptions of other threads. An interrupt ends the wait with an
   * undeclared {@link InterruptedException}.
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

  /** Throws if the thread has been interrupted, which Awaitility itself would ignore. */
  private static boolean throwIfInterrupted(String what) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("while waiting for " + what);
    }
    return false;
  }
}
