package dev.hookline.worker.send;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A circuit breaker. It stops the requests to a destination after 7 failures among the last 10, and
 * during a Retry-After. Not thread-safe.
 */
final class DestinationCircuit {
  private static final int WINDOW = 10;
  private static final int FAILURE_THRESHOLD = 7;

  private final Duration probeInterval;
  private final LongSupplier nanos;

  /** One bit for each of the last attempts. */
  private int failures;

  private long nextProbe;
  private long pausedUntil;

  DestinationCircuit(Duration probeInterval, LongSupplier nanos) {
    this.probeInterval = probeInterval;
    this.nanos = nanos;
    pausedUntil = nanos.getAsLong();
  }

  /** How many messages may be in flight now: all, one probe, or none. */
  int permits(int capacity) {
    long now = nanos.getAsLong();
    if (now - pausedUntil < 0) {
      return 0;
    }
    return !isOpen() ? capacity : now - nextProbe < 0 ? 0 : 1;
  }

  void record(SendOutcome outcome) {
    long now = nanos.getAsLong();
    // Rejected messages must not block the others.
    boolean works =
        outcome.result() == SendOutcome.Result.CONFIRMED
            || outcome.result() == SendOutcome.Result.REJECTED;
    failures = works && isOpen() ? 0 : ((failures << 1) | (works ? 0 : 1)) % (1 << WINDOW);
    nextProbe = now + probeInterval.toNanos();
    pausedUntil = now + Math.max(pausedUntil - now, outcome.retryAfter().toNanos());
  }

  private boolean isOpen() {
    return Integer.bitCount(failures) >= FAILURE_THRESHOLD;
  }
}
