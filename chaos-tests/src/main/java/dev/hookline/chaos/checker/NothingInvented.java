package dev.hookline.chaos.checker;

import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that every row comes from a valid delivery that a gateway may have accepted. */
public final class NothingInvented implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    SenderHistory history = observed.history();
    TableContents tables = observed.tables();
    Set<String> stored = TableContents.identities(tables.events());
    stored.addAll(TableContents.identities(tables.physical()));
    tables.ledger().forEach(row -> stored.add(row.identity()));
    Set<String> possible = history.possible();
    List<Violation> violations = new ArrayList<>();
    for (String identity : stored) {
      if (history.spec(identity).isEmpty()) {
        violations.add(violation(identity, "has a row but was never sent, or was deleted"));
      } else if (isInvalid(history, identity)) {
        violations.add(violation(history, identity, "has a row but is invalid"));
      } else if (!possible.contains(identity)) {
        violations.add(violation(history, identity, "has a row but was never accepted"));
      }
    }
    for (String identity : history.acknowledged()) {
      if (!stored.contains(identity) && isInvalid(history, identity)) {
        violations.add(violation(history, identity, "got a 2xx but is invalid"));
      }
    }
    return violations;
  }

  private static boolean isInvalid(SenderHistory history, String identity) {
    return history.spec(identity).orElseThrow().expectation() == Expectation.REFUSED;
  }

  private Violation violation(SenderHistory history, String identity, String text) {
    return violation(identity, text + ": " + history.attempts(identity));
  }
}
