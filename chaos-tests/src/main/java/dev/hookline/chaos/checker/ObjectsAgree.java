package dev.hookline.chaos.checker;

import dev.hookline.audit.ObjectFindings;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that the tables of objects, such as pull requests and issues, contain what the providers'
 * code derives from the stored events.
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
