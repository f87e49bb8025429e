package dev.hookline.status;

import java.time.Duration;
import java.time.Instant;

/**
 * How far a host's clock is from ours.
 *
 * @param host as the subject of a sentence, such as {@code the worker}
 * @param offset positive if its clock is ahead
 * @param uncertainty how much the true offset may be smaller or larger
 */
record ClockReading(String host, boolean isGateway, Duration offset, Duration uncertainty) {

  /** A Date header leaves out the fraction of the second. */
  private static final Duration RESOLUTION = Duration.ofSeconds(1);

  /** Compares a time that the host has read between our times {@code sent} and {@code received}. */
  static ClockReading of(
      String host, boolean isGateway, Instant sent, Instant shown, Instant received) {
    Duration half = Duration.between(sent, received).abs().dividedBy(2);
    Duration offset = Duration.between(sent.plus(half), shown);
    return new ClockReading(host, isGateway, offset, half.plus(RESOLUTION));
  }

  /** Returns whether the two clocks are certain to differ by more than the limit. */
  boolean differsFrom(ClockReading other, Duration limit) {
    Duration difference = offset.minus(other.offset).abs();
    return difference.compareTo(limit.plus(uncertainty).plus(other.uncertainty)) > 0;
  }
}
