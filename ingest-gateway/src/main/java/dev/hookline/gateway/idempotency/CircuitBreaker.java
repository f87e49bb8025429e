package dev.hookline.gateway.idempotency;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Suspends calls to a failing store. It opens after {@code threshold} consecutive failures. After
 * {@code openDuration} it is half-open: one trial call closes or reopens it. Thread-safe.
 */
final class CircuitBreaker {

  private final int threshold;
  private final long openNanos;
  private final LongSupplier nanoTime;

  private int failures;
  private long openUntil;
  private boolean halfOpen;

  CircuitBreaker(int threshold, Duration openDuration, LongSupplier nanoTime) {
    this.threshold = threshold;
    this.openNanos = openDuration.toNanos();
    this.nanoTime = nanoTime;
  }

  /** Returns whether a call may be made now. Its result must then be reported. */
  synchronized boolean tryAcquire() {
    if (failures < threshold) {
      return true;
    }
    if (halfOpen || nanoTime.getAsLong() - openUntil < 0) {
      return false;
    }
    halfOpen = true;
    return true;
  }

  /** Reports a successful call. Returns whether that closed the breaker. */
  synchronized boolean recordSuccess() {
    boolean closed = failures >= threshold;
    failures = 0;
    halfOpen = false;
    return closed;
  }

  /** Reports a failed call. Returns whether that opened the breaker. */
  synchronized boolean recordFailure() {
    boolean wasOpen = failures >= threshold;
    failures = Math.min(failures + 1, threshold);
    if (failures >= threshold) {
      halfOpen = false;
      openUntil = nanoTime.getAsLong() + openNanos;
    }
    return !wasOpen && failures >= threshold;
  }
}
