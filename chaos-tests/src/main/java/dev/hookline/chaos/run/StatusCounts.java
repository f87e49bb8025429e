package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.ClaimsAreTrue;
import dev.hookline.chaos.checker.LiveObservations;
import dev.hookline.chaos.checker.StallIsReported;
import dev.hookline.chaos.checker.StatusSample.State;

/**
 * Statistics about the samples of Hookline's status report that were taken during a chaos run.
 *
 * @param unknown the samples for which the console or ClickHouse did not respond
 * @param claimsChecked the samples whose "counted until" time could be checked, because an event
 *     had been accepted before that time
 * @param longestUnreportedSeconds the longest stall during which the status was still green. In a
 *     stall, an accepted event has no row yet, or the gateways refuse deliveries.
 */
record StatusCounts(
    long samples, long unknown, long claimsChecked, double longestUnreportedSeconds) {

  static final StatusCounts NONE = new StatusCounts(0, 0, 0, 0);

  static StatusCounts of(LiveObservations observed) {
    return new StatusCounts(
        observed.samples().size(),
        observed.samples().stream().filter(sample -> sample.state() == State.UNKNOWN).count(),
        ClaimsAreTrue.countChecked(observed),
        StallIsReported.longestUnreported(observed).toMillis() / 1000.0);
  }

  StatusCounts plus(StatusCounts other) {
    return new StatusCounts(
        samples + other.samples,
        unknown + other.unknown,
        claimsChecked + other.claimsChecked,
        Math.max(longestUnreportedSeconds, other.longestUnreportedSeconds));
  }
}
