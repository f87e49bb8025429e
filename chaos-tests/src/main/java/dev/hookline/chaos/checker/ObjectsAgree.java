package dev.hookline.chaos.checker;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each object table holds the objects that the providers derive from the stored events.
 */
public final class ObjectsAgree implements Checker {

  /**
   * One object table, compared with the events.
   *
   * @param objects the number of objects in the table or in the events
   * @param differences one message for each differing object, up to the audit's limit
   */
  public record Comparison(String table, long objects, List<String> differences) {}

  @Override
  public List<Violation> check(Observations observed) {
    List<Violation> violations = new ArrayList<>();
    for (Comparison comparison : observed.objects()) {
      comparison.differences().forEach(text -> violations.add(violation(comparison.table(), text)));
    }
    return violations;
  }
}
