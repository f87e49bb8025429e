package dev.hookline.gateway.http;

import java.time.Duration;

/** Counts and limits the in-flight requests. Thread-safe. */
public final class InFlightRequests {

  private final int limit;
  private int count;
  private boolean draining;

  /** Creates a counter that admits at most {@code limit} concurrent requests. */
  public InFlightRequests(int limit) {
    this.limit = limit;
  }

  synchronized boolean tryEnter() {
    if (draining || count >= limit) {
      return false;
    }
    count++;
    return true;
  }

  synchronized boolean isDraining() {
    return draining;
  }

  synchronized void exit() {
    count--;
    notifyAll();
  }

  /** Returns the number of in-flight requests. */
  public synchronized int count() {
    return count;
  }

  /**
   * Stops admitting requests, and returns whether all in-flight requests finished within the
   * timeout.
   */
  public synchronized boolean drain(Duration timeout) {
    draining = true;
    long end = System.nanoTime() + timeout.toNanos();
    try {
      for (long left = timeout.toMillis(); count > 0 && left > 0; ) {
        wait(left);
        left = (end - System.nanoTime()) / 1_000_000;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return count == 0;
  }
}
