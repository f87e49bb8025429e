package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.DeliverySpec.Expectation;
import dev.hookline.simulator.traffic.SenderHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the status is not green during a stall: while an accepted event has waited for over a
 * minute, or over a tenth of the valid requests have been refused for a minute. The status gets
 * another 30 seconds to notice.
 */
public final class StallIsReported {

  /** The name in reports. */
  public static final String NAME = "StallIsReported";

  private static final Duration MAX_UNREPORTED = Duration.ofSeconds(90);
  private static final double MAX_REFUSED_SHARE = 0.1;

  /**
   * The share of refusals must be too high in each interval of this length. An average over the
   * minute would take an outage of seven seconds for a stall.
   */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /**
   * A status is judged once it has been green for this long, because it may turn green just before
   * the last rows of a backlog arrive, or in the gap between two faults.
   */
  private static final Duration MIN_GREEN = Duration.ofSeconds(10);

  /** Something that had lasted for a time when a sample was green. */
  private record Delay(StatusSample sample, Duration duration, String subject, String verb) {

    Violation violation() {
      String text =
          "%s for %d s at %s, while the status was green: %s"
              .formatted(verb, duration.toSeconds(), sample.startedAt(), sample.text());
      return new Violation(NAME, subject, text);
    }
  }

  private StallIsReported() {}

  /** Returns at most two violations: for the longest wait, and for the longest refusals. */
  public static List<Violation> check(LiveObservations observed) {
    return longestDelays(observed)
        .filter(delay -> delay.duration().compareTo(MAX_UNREPORTED) > 0)
        .map(Delay::violation)
        .toList();
  }

  /** Returns the longest that an event had waited, or refusals had lasted, with a green status. */
  public static Duration longestUnreported(LiveObservations observed) {
    return longestDelays(observed)
        .map(Delay::duration)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static Stream<Delay> longestDelays(LiveObservations observed) {
    NavigableMap<Long, List<Attempt>> requests = validRequestsByEnd(observed.history());
    List<Delay> waits = new ArrayList<>();
    List<Delay> refusals = new ArrayList<>();
    for (StatusSample sample : steadilyGreen(observed.samples())) {
      observed.waitingIn(sample).stream()
          .findFirst()
          .map(first -> new Delay(sample, age(first, sample), first.identity(), "had waited"))
          .ifPresent(waits::add);
      startOfRefusals(requests, sample.startedAt())
          .map(
              first ->
                  new Delay(
                      sample,
                      age(first, sample),
                      "over a tenth of the requests",
                      "had been refused"))
          .ifPresent(refusals::add);
    }
    return Stream.of(waits, refusals)
        .flatMap(delays -> delays.stream().max(Comparator.comparing(Delay::duration)).stream())
        .filter(delay -> !delay.duration().isNegative());
  }

  private static Duration age(Attempt attempt, StatusSample sample) {
    return Duration.between(Instant.ofEpochMilli(attempt.endMillis()), sample.startedAt());
  }

  private static List<StatusSample> steadilyGreen(List<StatusSample> samples) {
    List<StatusSample> steady = new ArrayList<>();
    Instant greenSince = null;
    for (StatusSample sample : samples) {
      if (!sample.isGreen()) {
        greenSince = null;
      } else if (greenSince == null) {
        greenSince = sample.startedAt();
      } else if (!sample.startedAt().isBefore(greenSince.plus(MIN_GREEN))) {
        steady.add(sample);
      }
    }
    return steady;
  }

  private static NavigableMap<Long, List<Attempt>> validRequestsByEnd(SenderHistory history) {
    return history.specs().stream()
        .filter(spec -> spec.expectation() != Expectation.REFUSED)
        .flatMap(spec -> history.attempts(spec.identity()).stream())
        .collect(Collectors.groupingBy(Attempt::endMillis, TreeMap::new, Collectors.toList()));
  }

  /** Returns the first refusal of the intervals with too many that lead up to a time, if any do. */
  private static Optional<Attempt> startOfRefusals(
      NavigableMap<Long, List<Attempt>> requests, Instant time) {
    Optional<Attempt> first = Optional.empty();
    for (long end = time.toEpochMilli(); ; end -= INTERVAL.toMillis()) {
      List<Attempt> all =
          requests.subMap(end - INTERVAL.toMillis(), end).values().stream()
              .flatMap(List::stream)
              .toList();
      List<Attempt> refused =
          all.stream().filter(attempt -> attempt.outcome() != AttemptOutcome.OK).toList();
      if (refused.size() <= all.size() * MAX_REFUSED_SHARE) {
        return first;
      }
      first = Optional.of(refused.get(0));
    }
  }
}
