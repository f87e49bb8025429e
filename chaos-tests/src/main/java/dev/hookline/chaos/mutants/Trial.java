package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * The checkers' findings for a mutant and for its control, the correct version under the same
 * fault.
 */
public record Trial(Mutant mutant, List<Violation> violations, List<Violation> controlViolations) {

  /**
   * Returns a message for each checker that missed the mutant, and one if the control had a
   * violation. An empty list means that the trial passed.
   */
  public List<String> failures() {
    List<String> failures = new ArrayList<>();
    for (String checker : mutant.caughtBy()) {
      if (violations.stream().noneMatch(violation -> violation.checker().equals(checker))) {
        failures.add(mutant.label() + " survived: " + checker + " found no violation");
      }
    }
    if (!controlViolations.isEmpty()) {
      failures.add("the control of " + mutant.label() + " failed: " + controlViolations.get(0));
    }
    return failures;
  }
}
