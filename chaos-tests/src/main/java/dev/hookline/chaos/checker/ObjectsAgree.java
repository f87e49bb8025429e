package dev.hookline.chaos.checker;

import dev.hookline.audit.ObjectFindings;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each object table holds the objects that the providers derive from the stored events.
 */
public final class ObjectsAgree implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    List<Violation> violations = new ArrayList<>();
    for (ObjectFindings comparison : observed.objects()) {
      comparison.differences().forEach(text -> violations.add(violation(comparison.table(), text)));
    }
    return violations;
  }
}
