package dev.hookline.chaos.checker;

import dev.hookline.audit.ObjectFindings;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that the run accepted and stored some events, because otherwise all other checks would
 * pass trivially.
 */
public final class NotVacuous implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    SenderHistory history = observed.history();
    List<Violation> violations = new ArrayList<>();
    boolean acknowledged =
        history.acknowledged().stream()
            .flatMap(identity -> history.spec(identity).stream())
            .map(DeliverySpec::expectation)
            .anyMatch(Expectation.ROW::equals);
    if (!acknowledged) {
      violations.add(violation("history", "no valid delivery was acknowledged"));
    }
    if (observed.tables().events().isEmpty()) {
      violations.add(violation("v_events", "has no row"));
    }
    for (ObjectFindings comparison : observed.objects()) {
      if (comparison.objects() == 0) {
        violations.add(
            violation(comparison.table(), "has no object; ChaosWorkload must send some"));
      }
    }
    return violations;
  }
}
