package dev.hookline.findings;

import static dev.hookline.findings.Histories.series;
import static dev.hookline.findings.Histories.service;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShiftFindingsTest {

  private static final double HOUR = 3_600;
  private static final double DAY = 24 * HOUR;

  private static final Series SLOWER = step(Measure.LEAD_TIME, 16, DAY, 6 * DAY);

  @Test
  void aShiftHasItsDateItsStageAndWhatCoincides() {
    Finding finding =
        only(
            SLOWER,
            step(Measure.CODING, 16, HOUR, 2 * HOUR),
            step(Measure.PICKUP, 16, HOUR, 5 * DAY),
            series(Measure.REVIEWER, week -> week < 15 ? items(7, 7, 7, 8) : items(8, 8, 8, 9)),
            step(Measure.SIZE, 17, 40, 400),
            step(Measure.RUN_TIME, 6, 60, HOUR));

    assertThat(finding.since()).isEqualTo(Instant.parse("2026-10-18T22:00:00Z"));
    assertThat(finding.isWorse()).isTrue();
    assertThat(finding.sentences())
        .isEqualTo(
            new Finding.Sentences(
                "Since the week of 19 October, changes of shop take 6 d instead of 1 d to go live.",
                "pickup",
                "The wait for the first review grew most. In the same weeks, its main reviewer"
                    + " stopped reviewing, and one person now gives 75 % of the reviews, and a pull request"
                    + " changes 400 instead of 40 lines."));
  }

  @Test
  void aShiftForTheBetterIsAFindingToo() {
    assertThat(only(step(Measure.LEAD_TIME, 10, DAY, HOUR)).isWorse()).isFalse();
    assertThat(only(series(Measure.DEPLOYMENTS, week -> new double[week < 10 ? 1 : 5])).isWorse())
        .isFalse();
  }

  @Test
  void aShiftThatHasEndedSaysSo() {
    Series recovered = series(Measure.LEAD_TIME, w -> copies(3, w < 11 || w > 21 ? DAY : 6 * DAY));

    assertThat(only(recovered).sentences().detail())
        .isEqualTo("It may be over: in the last 4 weeks it was 1 d.");

    Series retired = series(Measure.LEAD_TIME, w -> copies(w < 17 ? 3 : 0, w < 8 ? DAY : 6 * DAY));

    assertThat(only(retired).sentences().detail())
        .isEqualTo("The data ends with the week of 19 October.");
  }

  @Test
  void smallSeriesHaveTooLittleData() {
    assertThat(verdicts(Series.empty(Measure.LEAD_TIME))).containsOnly("too little data");
    assertThat(verdicts(series(Measure.LEAD_TIME, week -> copies(week == 3 ? 1 : 0, DAY))))
        .containsOnly("too little data");
    // Hundreds of changes in four releases are only four independent observations.
    assertThat(verdicts(series(Measure.LEAD_TIME, w -> copies(w % 7 == 0 ? 200 : 0, w * DAY))))
        .containsOnly("too little data");
  }

  @Test
  void equalValuesAndSmallDifferencesAreNoShift() {
    for (double[] values :
        List.of(items(0, 0), items(DAY, DAY), items(DAY, 1.4 * DAY), items(20, 200))) {
      assertThat(verdicts(step(Measure.LEAD_TIME, 16, values[0], values[1])))
          .startsWith("no shift");
    }
  }

  @Test
  void aShareNeedsFiveFailures() {
    assertThat(verdicts(series(Measure.FAILED, week -> items(0, 0, week >= 22 ? 1 : 0))))
        .containsOnly("too little data");
    assertThat(
            only(series(Measure.FAILED, week -> items(0, 0, 0, week >= 16 ? 1 : 0)))
                .sentences()
                .text())
        .endsWith("deployments of shop fail at a rate of 25 % instead of 0 %.");
  }

  @Test
  void weeksWithoutAnyEventAreNoShiftOfTheFrequency() {
    Series connectedLate = series(Measure.DEPLOYMENTS, week -> new double[week < 10 ? 0 : 5]);
    Series endedEarly = series(Measure.DEPLOYMENTS, week -> new double[week < 16 ? 5 : 0]);

    assertThat(verdicts(connectedLate)).endsWith("no shift");
    assertThat(verdicts(endedEarly)).endsWith("no shift");
    assertThat(only(endedEarly, series(Measure.MERGES, week -> new double[5])).sentences().text())
        .endsWith("shop has 0 instead of 5 deployments a week.");
  }

  @Test
  void oneShiftAmongThreeHundredServicesIsFoundAlone() {
    Random random = new Random(1);
    List<SubjectHistory> services =
        IntStream.range(0, 300)
            .mapToObj(
                i ->
                    service(
                        "s" + i,
                        i == 7 ? SLOWER : noise(Measure.LEAD_TIME, random),
                        noise(Measure.FIRST_REVIEW, random),
                        series(Measure.FAILED, week -> items(0, random.nextInt(2))),
                        series(Measure.DEPLOYMENTS, week -> new double[1 + random.nextInt(9)])))
            .toList();

    List<Finding> findings = new ShiftFindings(services, Histories.WEEKS).findings;

    assertThat(findings).extracting(finding -> finding.subject().name()).containsExactly("s7");
    assertThat(new ShiftFindings(services, Histories.WEEKS).findings).isEqualTo(findings);
  }

  private static Series noise(Measure measure, Random random) {
    return series(measure, week -> random.doubles(4, HOUR, 3 * DAY).toArray());
  }

  private static Series step(Measure measure, int firstWeek, double before, double after) {
    return series(measure, week -> copies(3, week < firstWeek ? before : after));
  }

  private static double[] copies(int count, double value) {
    return DoubleStream.generate(() -> value).limit(count).toArray();
  }

  private static double[] items(double... values) {
    return values;
  }

  private static ShiftFindings test(Series... series) {
    return new ShiftFindings(List.of(service("shop", series)), Histories.WEEKS);
  }

  private static Finding only(Series... series) {
    List<Finding> findings = test(series).findings;
    assertThat(findings).hasSize(1);
    return findings.get(0);
  }

  private static List<String> verdicts(Series series) {
    return test(series).verdicts.stream().map(ShiftFindings.Verdict::verdict).toList();
  }
}
