package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes a fault that destroyed a component's data, and the result of the recovery that
 * followed.
 *
 * @param written the identity of each event and each reject that ClickHouse had before the loss
 * @param lostAt when the component's data was deleted or damaged
 * @param recoveredAt when the recovery ended
 * @param missing the period whose events may be missing, according to the recovery's report; empty
 *     unless Kafka's data was lost
 * @param auditFindings the problems that the recovery's own audit found; empty if it passed
 */
public record DataLoss(
    List<String> written,
    Instant lostAt,
    Instant recoveredAt,
    Optional<Span> missing,
    List<String> auditFindings) {

  private static final int DUPLICATE = 200;

  /** The range of receipt times in which events may be missing. Both ends are inclusive. */
  public record Span(Instant from, Instant until) {}

  /**
   * Returns a copy of the history in which every attempt whose Kafka record may have been lost has
   * an unknown outcome. The checkers then allow a row for it, but do not require one.
   */
  public SenderHistory weaken(SenderHistory history) {
    List<Attempt> attempts = new ArrayList<>();
    for (DeliverySpec spec : history.specs()) {
      List<Attempt> deliveryAttempts = history.attempts(spec.identity());
      boolean inSpan = deliveryAttempts.stream().anyMatch(this::mayBeGone);
      for (Attempt attempt : deliveryAttempts) {
        // A 200 means "duplicate", so it may rely on an earlier record that was lost. After the
        // recovery, however, a redelivery must be stored.
        boolean lost =
            attempt.status() == DUPLICATE
                ? inSpan && attempt.startMillis() < recoveredAt.toEpochMilli()
                : mayBeGone(attempt);
        attempts.add(lost ? unknown(attempt) : attempt);
      }
    }
    return SenderHistory.of(history.specs(), attempts);
  }

  /** Returns a copy after which some deleted events need not be back. */
  DataLoss without(Set<String> deleted) {
    List<String> kept = written.stream().filter(identity -> !deleted.contains(identity)).toList();
    return new DataLoss(kept, lostAt, recoveredAt, missing, auditFindings);
  }

  private boolean mayBeGone(Attempt attempt) {
    return missing.isPresent()
        && attempt.outcome() != AttemptOutcome.FAIL
        // A custom source answers a new event with 200 too.
        && (attempt.status() != DUPLICATE || attempt.identity().contains(":custom-"))
        && attempt.startMillis() <= lostAt.toEpochMilli()
        && attempt.startMillis() <= missing.get().until().toEpochMilli()
        && attempt.endMillis() >= missing.get().from().toEpochMilli();
  }

  private static Attempt unknown(Attempt attempt) {
    return new Attempt(
        attempt.identity(),
        attempt.number(),
        attempt.gateway(),
        attempt.startMillis(),
        attempt.endMillis(),
        AttemptOutcome.UNKNOWN,
        0,
        "had status " + attempt.status() + " before Kafka was lost");
  }
}
