package dev.hookline.findings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the error rates of the shift test, and prints them for
 * delivery-metrics/docs/findings-reference.md.
 */
@Tag("bulk")
class ErrorRatesTest {

  private static final int TRIALS = 300;
  private static final int COMPANIES = 100;
  private static final int[] CHANGES_PER_WEEK = {2, 5, 20};

  private final Random random = new Random(1);
  private final RealDurations durations = new RealDurations(random);

  ErrorRatesTest() throws IOException {}

  @ParameterizedTest
  @CsvSource({
    "2, 1, 0, 2",
    "5, 1, 0, 2",
    "20, 1, 0, 2",
    "2, 6, 10, 100",
    "5, 6, 40, 100",
    "20, 3, 50, 100",
    "20, 6, 90, 100"
  })
  void aRealSeriesIsFlaggedOnlyIfItShifted(
      int perWeek, int factor, int minPercent, int maxPercent) {
    List<Shift> found = new ArrayList<>();
    for (int trial = 0; trial < TRIALS; trial++) {
      Series series = durations.sample(Measure.LEAD_TIME, perWeek, factor);
      ShiftDetector.detect(Map.of("only", series)).shift("only").ifPresent(found::add);
    }

    double percent = 100.0 * found.size() / TRIALS;
    long dated =
        found.stream()
            .filter(shift -> Math.abs(shift.week() - RealDurations.FIRST_SHIFTED_WEEK) <= 2)
            .count();
    System.out.printf(
        "%d changes a week, factor %d: %.1f %% flagged; %d of %d dated within 2 weeks%n",
        perWeek, factor, percent, dated, found.size());
    assertThat(percent).isBetween((double) minPercent, (double) maxPercent);
  }

  @Test
  void fewCompaniesWithoutAChangeGetAShift() {
    long flagged = IntStream.range(0, COMPANIES).filter(i -> !findings(1).isEmpty()).count();

    System.out.printf("%d of %d companies without a change get a shift%n", flagged, COMPANIES);
    assertThat(flagged).isLessThanOrEqualTo(15);
  }

  @Test
  void aLargeShiftOfABusyServiceStandsOutAmongTheOthers() {
    long found =
        IntStream.range(0, COMPANIES)
            .filter(
                i ->
                    findings(6).stream()
                        .anyMatch(
                            f -> f.subject().name().equals("2") && f.metric().equals("lead-time")))
            .count();

    System.out.printf(
        "a sixfold shift at 20 a week is found in %d of %d companies%n", found, COMPANIES);
    assertThat(found).isGreaterThanOrEqualTo(75);
  }

  /**
   * Simulates 12 services in 4 teams, and returns the findings. The lead time of service 2 shifts
   * by the factor.
   */
  private List<Finding> findings(int factor) {
    List<SubjectHistory> services = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      services.add(service("" + i, CHANGES_PER_WEEK[i % 3], i == 2 ? factor : 1));
    }
    List<SubjectHistory> all = new ArrayList<>(services);
    for (int i = 0; i < 12; i += 3) {
      all.add(union("team " + i, services.subList(i, i + 3)));
    }
    all.add(union("company", services));
    return new ShiftFindings(all, Histories.WEEKS).findings;
  }

  /** Simulates a service with one deployment for every second change, of which a tenth fail. */
  private SubjectHistory service(String name, int perWeek, int factor) {
    Series leadTime = durations.sample(Measure.LEAD_TIME, perWeek, factor);
    Series failed =
        Histories.series(
            Measure.FAILED,
            week ->
                DoubleStream.generate(() -> random.nextDouble() < 0.1 ? 1 : 0)
                    .limit((leadTime.weeks().get(week).length + 1) / 2)
                    .toArray());
    return Histories.service(
        name,
        leadTime,
        durations.sample(Measure.FIRST_REVIEW, perWeek, 1),
        failed,
        new Series(Measure.DEPLOYMENTS, failed.weeks()));
  }

  private static SubjectHistory union(String name, List<SubjectHistory> services) {
    Map<Measure, Series> measured = new EnumMap<>(Measure.class);
    for (Measure measure : services.get(0).measured().keySet()) {
      measured.put(
          measure,
          Histories.series(
              measure,
              week ->
                  services.stream()
                      .flatMapToDouble(s -> DoubleStream.of(s.items(measure).weeks().get(week)))
                      .toArray()));
    }
    return new SubjectHistory(
        new Subject(Subject.TEAM, name, List.of(), List.of(), 0), measured, Set.of());
  }
}
