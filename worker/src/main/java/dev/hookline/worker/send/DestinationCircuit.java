package dev.hookline.worker.send;

import dev.failsafe.CircuitBreaker;
import java.time.Duration;

/**
 * Limits the requests to a failing destination. The circuit opens after 7 failures among the last
 * 10 attempts. A Retry-After header pauses all requests. Not thread-safe.
 */
final class DestinationCircuit {
  private static final int FAILURE_THRESHOLD = 7;
  private static final int WINDOW = 10;

  private final CircuitBreaker<Object> breaker;
  private long pausedUntilNanos = System.nanoTime();

  DestinationCircuit(Duration probeInterval) {
    breaker =
        CircuitBreaker.builder()
            .withFailureThreshold(FAILURE_THRESHOLD, WINDOW)
            .withDelay(probeInterval)
            .withSuccessThreshold(1)
            .build();
  }

  /** Returns how many messages may be in flight now: the capacity, one probe, or none. */
  int permits(int capacity) {
    if (System.nanoTime() - pausedUntilNanos < 0 || !breaker.getRemainingDelay().isZero()) {
      return 0;
    }
    if (breaker.isClosed()) {
      return capacity;
    }
    breaker.halfOpen();
    return 1;
  }

  void record(SendOutcome outcome) {
    switch (outcome.result()) {
      // A rejected message must not block other messages.
      case CONFIRMED, REJECTED -> breaker.recordSuccess();
      default -> breaker.recordFailure();
    }
    long now = System.nanoTime();
    pausedUntilNanos = now + Math.max(pausedUntilNanos - now, outcome.retryAfter().toNanos());
  }
}
