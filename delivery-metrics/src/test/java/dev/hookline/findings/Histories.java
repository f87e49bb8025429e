package dev.hookline.findings;

import static java.util.stream.Collectors.toMap;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Builds series and histories for the tests of findings. */
final class Histories {

  /** The weeks that the tests use. Week 16 starts on 19 October. */
  static final Weeks WEEKS =
      new Weeks("acme", Instant.parse("2026-12-23T12:00:00Z"), ZoneId.of("Europe/Berlin"));

  private Histories() {}

  static Series series(Measure measure, IntFunction<double[]> itemsOfWeek) {
    return new Series(measure, IntStream.range(0, Series.WEEKS).mapToObj(itemsOfWeek).toList());
  }

  static Subject subject(String service) {
    return new Subject(Subject.SERVICE, service, List.of(service), List.of(), 0);
  }

  static SubjectHistory service(String name, Series... series) {
    return new SubjectHistory(
        subject(name),
        Arrays.stream(series).collect(toMap(Series::measure, each -> each)),
        Set.of());
  }
}
