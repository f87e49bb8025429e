package dev.hookline.worker.send;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Stops the requests to a destination after 7 failures among the last 10, and during a Retry-After.
 * Not thread-safe.
 */
final class DestinationCircuit {
  private static final int WINDOW = 10;
  private static final int OPENS_AT = 7;

  private final Duration probeEvery;
  private final LongSupplier nanos;

  /** One bit for each of the last attempts. */
  private int failures;

  private long nextProbe;
  private long pausedUntil;

  DestinationCircuit(Duration probeEvery, LongSupplier nanos) {
    this.probeEvery = probeEvery;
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
    // Refused messages must not hold back the others.
    boolean works =
        outcome.result() == SendOutcome.Result.CONFIRMED
            || outcome.result() == SendOutcome.Result.REFUSED;
    failures = works && isOpen() ? 0 : ((failures << 1) | (works ? 0 : 1)) % (1 << WINDOW);
    nextProbe = now + probeEvery.toNanos();
    pausedUntil = now + Math.max(pausedUntil - now, outcome.retryAfter().toNanos());
  }

  private boolean isOpen() {
    return Integer.bitCount(failures) >= OPENS_AT;
  }
}
