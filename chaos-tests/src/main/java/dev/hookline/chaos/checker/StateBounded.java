package dev.hookline.chaos.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Checks that each size is within its limit, and that each limit has a measured size. */
public final class StateBounded implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    Map<String, Long> sizes = observed.measurements().sizes();
    Map<String, Long> limits = observed.measurements().limits();
    List<Violation> violations = new ArrayList<>();
    if (limits.isEmpty()) {
      violations.add(violation("measurements", "nothing has a limit"));
    }
    TreeSet<String> names = new TreeSet<>(limits.keySet());
    names.addAll(sizes.keySet());
    for (String size : names) {
      if (!sizes.containsKey(size)) {
        violations.add(violation(size, "has a limit but was not measured"));
      } else if (!limits.containsKey(size)) {
        violations.add(violation(size, "was measured but has no limit"));
      } else if (sizes.get(size) > limits.get(size)) {
        violations.add(violation(size, sizes.get(size) + " exceeds " + limits.get(size)));
      }
    }
    return violations;
  }
}
