package dev.hookline.chaos.checker;

import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that the system accepts deliveries again after the last fault. */
public final class DrainedInTime {

  /**
   * The checker's name in reports. A violation is also reported under this name if the job or the
   * worker does not catch up after the faults.
   */
  public static final String NAME = "DrainedInTime";

  private DrainedInTime() {}

  /**
   * Returns a violation for each valid delivery that was sent but never got a 2xx. Call it after
   * the senders have finished retrying. {@link NoLoss} misses a delivery that only timed out,
   * because it requires rows only for accepted deliveries.
   */
  public static List<Violation> neverAccepted(SenderHistory history) {
    Set<String> acknowledged = history.acknowledged();
    List<Violation> violations = new ArrayList<>();
    for (DeliverySpec spec : history.specs()) {
      String identity = spec.identity();
      List<Attempt> attempts = history.attempts(identity);
      if (spec.expectation() != Expectation.REFUSED
          && !acknowledged.contains(identity)
          && !attempts.isEmpty()) {
        Attempt last = attempts.get(attempts.size() - 1);
        violations.add(
            new Violation(NAME, identity, "no attempt got a 2xx; the last one: " + last));
      }
    }
    return violations;
  }
}
