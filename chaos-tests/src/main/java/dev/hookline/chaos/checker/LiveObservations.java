package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.SenderHistory;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The input of the live checkers, recorded while the faults were in effect.
 *
 * @param history already {@link DataLoss#weaken weakened} by any losses
 * @param samples in the order of their times
 */
public record LiveObservations(SenderHistory history, List<StatusSample> samples) {

  /**
   * Returns these observations after a deliberate loss of data. It drops a sample during which the
   * data was deleted, because its status may be from before and its rows from after.
   */
  public LiveObservations after(DataLoss loss) {
    Instant lostAt = loss.lostAt();
    List<StatusSample> consistent =
        samples.stream()
            .filter(
                sample -> sample.endedAt().isBefore(lostAt) || sample.startedAt().isAfter(lostAt))
            .toList();
    return new LiveObservations(loss.weaken(history), consistent);
  }

  /** Runs both live checkers and returns their violations. */
  public List<Violation> check() {
    return Stream.concat(ClaimsAreTrue.check(this).stream(), StallIsReported.check(this).stream())
        .toList();
  }

  /** Returns the first 2xx of each event that had no row in a sample, the oldest first. */
  List<Attempt> waitingIn(StatusSample sample) {
    return sample.withoutRow().stream()
        .flatMap(identity -> firstAccepted(history.attempts(identity)).stream())
        .sorted(Comparator.comparingLong(Attempt::endMillis).thenComparing(Attempt::identity))
        .toList();
  }

  /** Returns the attempt that got its 2xx first, if any got one. */
  static Optional<Attempt> firstAccepted(List<Attempt> attempts) {
    return attempts.stream()
        .filter(attempt -> attempt.outcome() == AttemptOutcome.OK)
        .min(Comparator.comparingLong(Attempt::endMillis));
  }
}
