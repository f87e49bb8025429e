package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import java.util.List;
import java.util.Set;

/** After the last fault everything settles in time. */
public final class DrainedInTime implements Checker {

  private static final String NAME = "DrainedInTime";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<Violation> check(Observations observed) {
    double seconds = observed.measures().drainSeconds();
    double limit = observed.measures().drainLimitSeconds();
    // NaN, which is what was not measured, is a violation too.
    boolean inTime = seconds >= 0 && seconds <= limit && limit > 0;
    return inTime
        ? List.of()
        : List.of(
            new Violation(NAME, "drain", "may take " + limit + " s and took " + seconds + " s"));
  }

  /**
   * Valid deliveries that were never accepted, though their sender went on after the last fault. A
   * gateway that never accepts anything again loses nothing, so no other checker sees it.
   */
  public static List<Violation> unanswered(History history) {
    Set<String> acknowledged = history.acknowledged();
    return history.intents().stream()
        .filter(intent -> intent.fate() != Fate.REFUSED)
        .map(Intent::identity)
        .filter(identity -> !acknowledged.contains(identity))
        .filter(identity -> !history.attempts(identity).isEmpty())
        .map(
            identity -> {
              List<Attempt> attempts = history.attempts(identity);
              return new Violation(
                  NAME,
                  identity,
                  "none of %d attempts was answered 2xx; the last one: %s"
                      .formatted(attempts.size(), attempts.get(attempts.size() - 1)));
            })
        .toList();
  }
}
