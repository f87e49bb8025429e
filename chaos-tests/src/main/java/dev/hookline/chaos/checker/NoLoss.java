package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.Tables.EventRow;
import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Every delivery that was answered with a 2xx is a row that analysts read. No delivery that must be
 * accepted was refused permanently: its provider would not send it again.
 */
public final class NoLoss implements Checker {

  /** Statuses that ask for another attempt. */
  private static final Set<Integer> COME_AGAIN = Set.of(408, 429);

  @Override
  public String name() {
    return "NoLoss";
  }

  @Override
  public List<Violation> check(Observations observed) {
    History history = observed.history();
    Set<String> readable = identities(observed.tables().events());
    List<Violation> violations = new ArrayList<>();
    for (String identity : history.acknowledged()) {
      boolean mustBeARow = history.intent(identity).map(Intent::fate).orElseThrow() == Fate.ROW;
      if (mustBeARow && !readable.contains(identity)) {
        violations.add(
            new Violation(name(), identity, acknowledgement(history, identity) + ": no row"));
      }
    }
    Set<String> hidden = new TreeSet<>(identities(observed.tables().physical()));
    hidden.removeAll(readable);
    hidden.removeAll(history.acknowledged());
    for (String identity : hidden) {
      violations.add(new Violation(name(), identity, "a row in the table that no reader sees"));
    }
    refusedForGood(history, violations);
    return violations;
  }

  private void refusedForGood(History history, List<Violation> violations) {
    for (Intent intent : history.intents()) {
      if (intent.fate() != Fate.REFUSED) {
        history.attempts(intent.identity()).stream()
            .filter(one -> one.outcome() == Outcome.FAIL && !COME_AGAIN.contains(one.status()))
            .findFirst()
            .ifPresent(
                one ->
                    violations.add(
                        new Violation(
                            name(),
                            intent.identity(),
                            "attempt %d at gateway %d must be accepted and was refused: %d %s"
                                .formatted(
                                    one.number(), one.gateway(), one.status(), one.detail()))));
      }
    }
  }

  private static Set<String> identities(List<EventRow> rows) {
    Set<String> identities = new HashSet<>();
    rows.forEach(row -> identities.add(row.identity()));
    return identities;
  }

  private static String acknowledgement(History history, String identity) {
    Attempt first =
        history.attempts(identity).stream()
            .filter(attempt -> attempt.outcome() == Outcome.OK)
            .findFirst()
            .orElseThrow();
    return "attempt %d at gateway %d was answered %d at %d"
        .formatted(first.number(), first.gateway(), first.status(), first.endMillis());
  }
}
