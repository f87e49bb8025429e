package dev.hookline.findings;

import dev.hookline.findings.ShiftFindings.TestedMetric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A main finding together with the findings that are its effects, such as a service's stall and the
 * resulting drop in its team's deployments. delivery-metrics/docs/findings-reference.md has the
 * rules.
 */
record FindingGroup(Finding main, List<Finding> effects) {

  private static final int MAX_DAYS_TO_PART = 21;
  private static final int MAX_DAYS_TO_SERVICE = 28;

  /**
   * Maps a stage of the lead time to the metric that shifts with it. The {@code deploy} stage maps
   * to the deployment frequency, because changes wait longer when deployments get rarer.
   */
  private static final Map<String, String> METRIC_OF_STAGE =
      Map.of("pickup", TestedMetric.FIRST_REVIEW.metric, "deploy", TestedMetric.DEPLOYMENTS.metric);

  /** Returns the groups, the most important first. Each finding is in exactly one group. */
  static List<FindingGroup> of(List<Finding> findings) {
    Map<Finding, List<Finding>> effects = new HashMap<>();
    for (Finding finding : findings) {
      effects.computeIfAbsent(mainOf(finding, findings), main -> new ArrayList<>()).add(finding);
    }
    effects.forEach((main, members) -> members.remove(main));
    return findings.stream()
        .filter(effects::containsKey)
        .sorted(Finding.BY_IMPORTANCE)
        .map(main -> new FindingGroup(main, effects.get(main)))
        .toList();
  }

  /**
   * Returns the root cause of a finding, or the finding itself if no other one explains it. The
   * recursion cannot loop, because causes point only one way: from a team or the organisation to
   * one of its services, and within one subject to its lead time shift or stall.
   */
  private static Finding mainOf(Finding finding, List<Finding> all) {
    Optional<Finding> whole = all.stream().filter(other -> includes(other, finding)).findFirst();
    Optional<Finding> part = all.stream().filter(other -> includes(finding, other)).findFirst();
    return causeInService(finding, all)
        .or(() -> whole)
        .or(() -> part.flatMap(shift -> causeInService(shift, all)))
        .map(cause -> mainOf(cause, all))
        .orElse(finding);
  }

  /** Returns the service's shift or stall that explains a team's or the organisation's shift. */
  private static Optional<Finding> causeInService(Finding shift, List<Finding> all) {
    return all.stream()
        .filter(cause -> cause.subject().isServiceOf(shift.subject()))
        .filter(cause -> cause.metric().equals(shift.metric()))
        .filter(cause -> cause.isWorse() == shift.isWorse())
        .filter(cause -> daysBetween(cause, shift) <= MAX_DAYS_TO_SERVICE)
        .min(Comparator.comparing(cause -> daysBetween(cause, shift)));
  }

  /**
   * Returns whether the shift {@code part} is already implied by {@code whole}, a finding about the
   * same subject. A stall implies fewer deployments, and a lead time shift implies a shift of the
   * stage that changed most.
   */
  private static boolean includes(Finding whole, Finding part) {
    if (!part.kind().equals("shift")
        || !whole.subject().equals(part.subject())
        || whole.isWorse() != part.isWorse()) {
      return false;
    }
    if (whole.kind().equals("stall")) {
      return part.metric().equals(whole.metric());
    }
    return part.metric().equals(METRIC_OF_STAGE.get(whole.sentences().stage()))
        && daysBetween(whole, part) <= MAX_DAYS_TO_PART;
  }

  /**
   * Returns the whole days between the starts of two findings. It rounds down, because a week has
   * an extra hour when the clocks go back.
   */
  private static long daysBetween(Finding first, Finding second) {
    return Duration.between(first.since(), second.since()).abs().toDays();
  }

  /**
   * Returns a line for each effect, such as "Also slower: team web". If the main finding is a lead
   * time shift, an effect in the stage that changed most, such as the wait for the first review,
   * gets no line, because the main finding already names that stage.
   */
  List<String> effectLines() {
    return effects.stream()
        .filter(effect -> main.kind().equals("stall") || !includes(main, effect))
        .map(this::line)
        .distinct()
        .toList();
  }

  private String line(Finding effect) {
    String change =
        switch (effect.values().unit()) {
          case SHARE -> effect.isWorse() ? "more failures" : "fewer failures";
          case COUNT -> effect.isWorse() ? "fewer deployments" : "more deployments";
          default -> effect.isWorse() ? "slower" : "faster";
        };
    if (effect.subject().equals(main.subject())) {
      return "Also " + change;
    }
    boolean isAll = effect.subject().kind().equals(Subject.ORGANISATION);
    return "Also " + change + ": " + (isAll ? "the whole organisation" : effect.subject().label());
  }
}
