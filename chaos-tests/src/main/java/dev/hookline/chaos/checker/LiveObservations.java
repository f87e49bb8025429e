package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The input of the checkers that verify Hookline's status report: samples of that report, taken
 * during the faults, and what the senders sent.
 *
 * @param history the senders' history, after {@link DataLoss#weaken} has been applied for each data
 *     loss
 * @param samples in the order of their times
 */
public record LiveObservations(SenderHistory history, List<StatusSample> samples) {

  /**
   * Returns these observations adjusted for an injected data loss. A sample that was in progress
   * when the data was deleted is dropped, because it may combine the status from before with the
   * rows from after.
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

  /** Runs {@link ClaimsAreTrue} and {@link StallIsReported}, and returns their violations. */
  public List<Violation> check() {
    return Stream.concat(ClaimsAreTrue.check(this).stream(), StallIsReported.check(this).stream())
        .toList();
  }

  /**
   * Returns the events that were accepted but had no row when the sample was taken, oldest first.
   * Each event is represented by its first attempt that got a 2xx.
   */
  List<Attempt> waitingIn(StatusSample sample) {
    return sample.withoutRow().stream()
        .flatMap(identity -> firstAccepted(history.attempts(identity)).stream())
        .sorted(Comparator.comparingLong(Attempt::endMillis).thenComparing(Attempt::identity))
        .toList();
  }

  /** Returns the attempt with the earliest 2xx response, or empty if none got a 2xx. */
  static Optional<Attempt> firstAccepted(List<Attempt> attempts) {
    return attempts.stream()
        .filter(attempt -> attempt.outcome() == AttemptOutcome.OK)
        .min(Comparator.comparingLong(Attempt::endMillis));
  }
}
