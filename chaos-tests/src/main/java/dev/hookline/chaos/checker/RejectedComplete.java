package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that {@code v_rejected_events} has a row for each Kafka record whose payload the job
 * cannot read, and no other rows. Rejects are not deduplicated, so one delivery may have several
 * rows.
 *
 * <p>The sender's history gives only a minimum and a maximum for the number of records. An HTTP 202
 * means that this attempt was written to Kafka, a 200 means that an earlier attempt was, and an
 * attempt with an unknown outcome may have been written. The producer may also write an attempt
 * twice, so rows with the same time of receipt count as one towards the upper bound.
 */
public final class RejectedComplete implements Checker {

  private static final int ACCEPTED = 202;

  /**
   * The expected reject reason. All unreadable bodies in the workload have a string or an array in
   * place of their main object.
   */
  private static final String REASON = "unreadable_payload";

  @Override
  public List<Violation> check(Observations observed) {
    SenderHistory history = observed.history();
    Map<String, List<RejectedRow>> unmatched = new TreeMap<>();
    for (RejectedRow row : observed.tables().rejected()) {
      unmatched.computeIfAbsent(row.identity(), key -> new ArrayList<>()).add(row);
    }
    Set<String> events = TableContents.identities(observed.tables().events());
    events.addAll(TableContents.identities(observed.tables().physical()));
    List<Violation> violations = new ArrayList<>();
    for (DeliverySpec spec : history.specs()) {
      if (spec.expectation() != Expectation.REJECTED) {
        continue;
      }
      String identity = spec.identity();
      List<RejectedRow> rows = Objects.requireNonNullElse(unmatched.remove(identity), List.of());
      checkCount(identity, history.attempts(identity), rows).ifPresent(violations::add);
      String expected = REASON + " of " + spec.bodyHash();
      rows.stream()
          .filter(row -> !expected.equals(row.reason() + " of " + row.contentHash()))
          .forEach(row -> violations.add(violation(identity, "is " + row + ", not " + expected)));
      if (events.contains(identity)) {
        violations.add(violation(identity, "is unreadable but was stored as an event"));
      }
    }
    unmatched.forEach((id, rows) -> violations.add(violation(id, "unexpected rejects: " + rows)));
    return violations;
  }

  private Optional<Violation> checkCount(
      String identity, List<Attempt> attempts, List<RejectedRow> rows) {
    long accepted = attempts.stream().filter(attempt -> attempt.status() == ACCEPTED).count();
    long unknown =
        attempts.stream().filter(attempt -> attempt.outcome() == AttemptOutcome.UNKNOWN).count();
    boolean acknowledged =
        attempts.stream().anyMatch(attempt -> attempt.outcome() == AttemptOutcome.OK);
    long min = Math.max(accepted, acknowledged ? 1 : 0);
    long max = Math.max(min, accepted + unknown);
    long receipts = rows.stream().map(RejectedRow::receivedMillis).distinct().count();
    String text =
        "has %d rows of %d receipts in v_rejected_events; expected %d to %d"
            .formatted(rows.size(), receipts, min, max);
    return rows.size() < min || receipts > max
        ? Optional.of(violation(identity, text))
        : Optional.empty();
  }
}
