package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import java.util.ArrayList;
import java.util.List;

/** Refuses observations that prove nothing: where nothing was accepted, nothing can be missing. */
public final class NotVacuous implements Checker {

  @Override
  public String name() {
    return "NotVacuous";
  }

  @Override
  public List<Violation> check(Observations observed) {
    History history = observed.history();
    List<Violation> violations = new ArrayList<>();
    boolean acknowledged =
        history.acknowledged().stream()
            .flatMap(identity -> history.intent(identity).stream())
            .map(Intent::fate)
            .anyMatch(Fate.ROW::equals);
    if (!acknowledged) {
      violations.add(
          new Violation(name(), "history", "no delivery that must be a row was acknowledged"));
    }
    if (observed.tables().events().isEmpty()) {
      violations.add(new Violation(name(), "v_events", "has no row"));
    }
    for (ObjectsAgree.Comparison one : observed.objects()) {
      if (one.objects() == 0) {
        violations.add(
            new Violation(name(), one.table(), "has no object; ChaosWorkload must send some"));
      }
    }
    return violations;
  }
}
