package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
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
 * Checks that Hookline's status report is not green while the pipeline is stalled. The pipeline
 * counts as stalled if an accepted event has had no row for over 90 seconds, or if more than a
 * tenth of the valid requests have been failing for over 90 seconds.
 */
public final class StallIsReported {

  public static final String NAME = "StallIsReported";

  private static final Duration MAX_UNREPORTED = Duration.ofSeconds(90);
  private static final double MAX_REFUSED_SHARE = 0.1;

  /**
   * The length of the intervals in which the share of refused requests is measured. A stall
   * requires too many refusals in each interval, because an average over a whole minute would
   * mistake a 7-second outage for a stall.
   */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /**
   * How long the status report must have been green before a sample is checked. The report may
   * briefly turn green just before the last rows of a backlog arrive, or between two faults.
   */
  private static final Duration MIN_GREEN = Duration.ofSeconds(10);

  /**
   * How long an event had been waiting, or requests had been refused, at the time of a green
   * sample.
   */
  private record Delay(StatusSample sample, Duration duration, String subject, String verb) {

    Violation violation() {
      String text =
          "%s for %d s at %s, while the status was green: %s"
              .formatted(verb, duration.toSeconds(), sample.startedAt(), sample.text());
      return new Violation(NAME, subject, text);
    }
  }

  private StallIsReported() {}

  /**
   * Returns at most two violations, one for the longest-waiting event and one for the longest
   * period of refusals.
   */
  public static List<Violation> check(LiveObservations observed) {
    return longestDelays(observed)
        .filter(delay -> delay.duration().compareTo(MAX_UNREPORTED) > 0)
        .map(Delay::violation)
        .toList();
  }

  /**
   * Returns the longest time for which an event had been waiting, or requests had been refused,
   * while the status report was green.
   */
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

  /**
   * Returns the refused attempt with which the current period of refusals began. It walks back from
   * {@code time}, one {@link #INTERVAL} at a time, while over a tenth of the requests were refused.
   * Returns empty if there is no such period.
   */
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
