package dev.hookline.clients;

import java.time.Duration;

/**
 * An exponential backoff. Failsafe computes one only inside its own retry loop, whereas most of our
 * retries are stored or scheduled.
 */
public record Backoff(Duration first, Duration max) {
  /** Returns the delay after a number of consecutive failures, which is at least 1. */
  public Duration after(int failures) {
    double millis = first.toMillis() * Math.pow(2, failures - 1);
    return Duration.ofMillis((long) Math.min(millis, (double) max.toMillis()));
  }
}
