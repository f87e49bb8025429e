package dev.hookline.chaos.checker;

import java.util.ArrayList;
import java.util.List;

/** Each object table equals its SELECT over {@code v_events}. */
public final class ObjectsAgree implements Checker {

  /**
   * One object table, compared with the events.
   *
   * @param objects how many are in the table or in the events
   * @param differences one text for each differing object, up to the audit's limit
   */
  public record Comparison(String table, long objects, List<String> differences) {}

  @Override
  public String name() {
    return "ObjectsAgree";
  }

  @Override
  public List<Violation> check(Observations observed) {
    List<Violation> violations = new ArrayList<>();
    for (Comparison one : observed.objects()) {
      one.differences().forEach(text -> violations.add(new Violation(name(), one.table(), text)));
    }
    return violations;
  }
}
