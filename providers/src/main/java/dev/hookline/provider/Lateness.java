package dev.hookline.provider;

import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides whether an event arrived too late to be counted in its hourly window. An event is late if
 * it was received at or after the end of its hour plus the allowed lateness. No watermark is
 * involved, so a replay gives the same result.
 *
 * @param allowedLateness how long a window accepts events after its end; positive
 */
public record Lateness(Duration allowedLateness) implements Serializable {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** Returns whether the event's window had closed when the gateway received it. */
  public boolean isLate(Instant eventTime, Instant receivedAt) {
    long end = endOf(hourOf(eventTime.toEpochMilli()));
    return receivedAt.toEpochMilli() >= end + allowedLateness.toMillis();
  }

  /**
   * Returns the start of the hour that contains the given time. Both are epoch milliseconds, and
   * may be negative.
   */
  public static long hourOf(long epochMillis) {
    return Math.floorDiv(epochMillis, HOUR_MILLIS) * HOUR_MILLIS;
  }

  /**
   * Returns the exclusive end of the hour that starts at {@code hour}. Both are epoch milliseconds.
   */
  public static long endOf(long hour) {
    return hour + HOUR_MILLIS;
  }
}
