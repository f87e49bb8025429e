package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.Attempt;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that whenever the status says that all events are counted until a time, each event that
 * got its 2xx before that time has its row or its reject.
 */
public final class ClaimsAreTrue {

  /** The name in reports. */
  public static final String NAME = "ClaimsAreTrue";

  private ClaimsAreTrue() {}

  /** Returns one violation for each claimed time that was false, from its first such sample. */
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

  /** Counts the samples with a claim that covers at least one accepted event. */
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
