package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.ClaimsAreTrue;
import dev.hookline.chaos.checker.LiveObservations;
import dev.hookline.chaos.checker.StallIsReported;
import dev.hookline.chaos.checker.StatusSample.State;

/**
 * Statistics about the samples of Hookline's status report that were taken during a chaos run.
 *
 * @param unknown the samples for which the console or ClickHouse did not respond
 * @param claimsChecked the samples whose "counted until" covered an accepted event
 * @param longestUnreportedSeconds the longest that an event had waited, or refusals had lasted,
 *     with a green status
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
