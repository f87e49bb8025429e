package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that no event is lost: every delivery that got a 2xx and should become an event must have
 * a row in {@code v_events}. Also checks that no valid delivery got a non-retryable HTTP status,
 * and that everything ClickHouse held before a {@link DataLoss} was restored.
 */
public final class NoLoss implements Checker {

  private static final Set<Integer> RETRYABLE_STATUSES = Set.of(408, 429);

  @Override
  public List<Violation> check(Observations observed) {
    SenderHistory history = observed.history();
    Set<String> readable = TableContents.identities(observed.tables().events());
    List<Violation> violations = new ArrayList<>();
    for (String identity : history.acknowledged()) {
      if (history.spec(identity).orElseThrow().expectation() == Expectation.ROW
          && !readable.contains(identity)) {
        violations.add(
            violation(identity, "got a 2xx but has no row: " + history.attempts(identity)));
      }
    }
    Set<String> hidden = TableContents.identities(observed.tables().physical());
    hidden.removeAll(readable);
    hidden.removeAll(history.acknowledged());
    hidden.forEach(id -> violations.add(violation(id, "is in the table but not in v_events")));
    for (DeliverySpec spec : history.specs()) {
      if (spec.expectation() != Expectation.REFUSED) {
        history.attempts(spec.identity()).stream()
            .filter(NoLoss::isPermanentFailure)
            .findFirst()
            .map(attempt -> violation(spec.identity(), "is valid but was refused: " + attempt))
            .ifPresent(violations::add);
      }
    }
    observed.losses().forEach(loss -> violations.addAll(notRestored(loss, observed.tables())));
    return violations;
  }

  private List<Violation> notRestored(DataLoss loss, TableContents tables) {
    Map<String, Integer> missing = new TreeMap<>();
    loss.written().forEach(identity -> missing.merge(identity, 1, Integer::sum));
    tables.events().forEach(row -> missing.merge(row.identity(), -1, Integer::sum));
    tables.rejected().forEach(row -> missing.merge(row.identity(), -1, Integer::sum));
    return missing.keySet().stream()
        .filter(identity -> missing.get(identity) > 0)
        .map(identity -> violation(identity, "lost a row that it had at " + loss.lostAt()))
        .toList();
  }

  private static boolean isPermanentFailure(Attempt attempt) {
    return attempt.outcome() == AttemptOutcome.FAIL
        && !RETRYABLE_STATUSES.contains(attempt.status());
  }
}
