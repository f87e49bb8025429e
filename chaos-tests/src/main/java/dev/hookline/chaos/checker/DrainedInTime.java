package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.DeliverySpec;
import dev.hookline.simulator.traffic.DeliverySpec.Expectation;
import dev.hookline.simulator.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that the job catches up in time after the last fault. */
public final class DrainedInTime implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    double seconds = observed.measurements().drainSeconds();
    double timeout = observed.measurements().drainTimeoutSeconds();
    // NaN stands for "not measured", and is a violation too.
    return seconds >= 0 && seconds <= timeout && timeout > 0
        ? List.of()
        : List.of(violation("drain", "took " + seconds + " s; the limit is " + timeout + " s"));
  }

  /**
   * Finds valid deliveries that were retried after the last fault and still not accepted. No other
   * checker sees this, because a gateway that accepts nothing loses nothing.
   */
  public List<Violation> neverAccepted(SenderHistory history) {
    Set<String> acknowledged = history.acknowledged();
    List<Violation> violations = new ArrayList<>();
    for (DeliverySpec spec : history.specs()) {
      String identity = spec.identity();
      List<Attempt> attempts = history.attempts(identity);
      if (spec.expectation() != Expectation.REFUSED
          && !acknowledged.contains(identity)
          && !attempts.isEmpty()) {
        Attempt last = attempts.get(attempts.size() - 1);
        violations.add(violation(identity, "no attempt got a 2xx; the last one: " + last));
      }
    }
    return violations;
  }
}
