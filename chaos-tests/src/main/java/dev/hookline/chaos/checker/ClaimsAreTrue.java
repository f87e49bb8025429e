package dev.hookline.chaos.checker;

import dev.hookline.standalone.traffic.Attempt;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that Hookline's status report is right when it says "all events are counted until T".
 * Every event that got a 2xx before T must already be stored, as a row or as a reject.
 */
public final class ClaimsAreTrue {

  public static final String NAME = "ClaimsAreTrue";

  private ClaimsAreTrue() {}

  /**
   * Returns one violation for each wrong "counted until" time in the sampled status reports. If
   * several samples show the same wrong time, only the first is reported.
   */
  public static List<Violation> check(LiveObservations observed) {
    Map<Instant, Violation> violations = new TreeMap<>();
    for (StatusSample sample : observed.samples()) {
      if (sample.countedUntil().isEmpty()) {
        continue;
      }
      Instant until = sample.countedUntil().get();
      List<Attempt> missing =
          observed.waitingIn(sample).stream().filter(first -> isBefore(first, until)).toList();
      if (!missing.isEmpty()) {
        String text =
            "had no row at %s, when the status said that all events are counted until %s; it is the first of %d such events: %s"
                .formatted(sample.startedAt(), until, missing.size(), missing.get(0));
        violations.putIfAbsent(until, new Violation(NAME, missing.get(0).identity(), text));
      }
    }
    return List.copyOf(violations.values());
  }

  /**
   * Returns how many sampled status reports were really checked. A sample counts only if at least
   * one event was accepted before its "counted until" time.
   */
  public static long countChecked(LiveObservations observed) {
    Optional<Attempt> first = LiveObservations.firstAccepted(observed.history().attempts());
    return observed.samples().stream()
        .flatMap(sample -> sample.countedUntil().stream())
        .filter(until -> first.isPresent() && isBefore(first.get(), until))
        .count();
  }

  private static boolean isBefore(Attempt attempt, Instant time) {
    return attempt.endMillis() < time.toEpochMilli();
  }
}
