package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoraSummaryTest {

  @ParameterizedTest
  @CsvSource({
    "21, 3 a day",
    "13.5, 13.5 a week",
    "1, 1 a week",
    "0.5, 2.2 a month",
    "0.01, 0.5 a year"
  })
  void aFrequencyHasTheUnitInWhichItIsEasyToRead(double perWeek, String text) {
    assertThat(DeploymentFrequency.format(perWeek)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "2025-01-01, 2026-03-30, 2 a week, 1 a week, 8 deployments",
    "2026-02-16, 2026-03-30, 2 a week, –, 8 deployments",
    "2026-03-16, 2026-03-30, 4 a week, –, 8 deployments in 14 days",
    "2025-01-01, 2026-03-16, 4 a week, 1 a week, 8 deployments in 14 days",
    "2026-03-29, 2026-03-30, 8 a week, –, 8 deployments in 7 days"
  })
  void theTimeBeforeTheFirstEventAndTheFutureDoNotLowerTheFrequency(
      String firstEvent, String now, String value, String before, String counts)
      throws IOException {
    List<Cell> frequency = frequency(firstEvent, now, "");
    assertThat(frequency.get(1).text()).isEqualTo(value);
    assertThat(frequency.get(2).text()).isEqualTo(counts);
    assertThat(frequency.get(3).text()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"2025-01-01, '', high performer", "2025-01-01, core, –", "2026-03-29, '', –"})
  void theFrequencyHasNoBandForATeamOrInTheFirstWeek(String firstEvent, String team, String band)
      throws IOException {
    assertThat(frequency(firstEvent, "2026-03-30", team).get(5).text()).isEqualTo(band);
  }

  @ParameterizedTest
  @CsvSource({
    "DEPLOYMENT_FREQUENCY, 5, elite",
    "DEPLOYMENT_FREQUENCY, 0.2, low",
    "LEAD_TIME, 86399, elite",
    "LEAD_TIME, 86400, high",
    "CHANGE_FAILURE_RATE, 0.15, medium",
    "RECOVERY_TIME, 604800, low",
    "REWORK_RATE, 0, ''"
  })
  void theBandsAreThoseOf2023(DoraMetric metric, double value, String band) {
    assertThat(metric.band(value)).isEqualTo(band);
  }

  @Test
  void deploymentsWithoutChangesNameTheNextStep() throws IOException {
    ResultTable table = summary("2025-01-01", "2026-03-30", "").table(Map.of());
    assertThat(table.rows().get(1).get(2).text()).isEqualTo("no changes");
    assertThat(table.notes()).anyMatch(note -> note.contains("needs its repository and commit"));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "3, true"})
  void changesFromGitSayWhatASquashHides(int changes, boolean hasNote) throws IOException {
    String rows = "[{\"span\": \"total\", \"git_changes\": " + changes + "}]";
    Instant now = day("2026-03-30");
    PanelFilter filter = PanelFilter.of("acme", day("2026-03-02"), now);
    List<String> notes = DoraSummary.of(new ObjectMapper().readTree(rows), filter, now).notes();
    assertThat(notes.stream().anyMatch(note -> note.contains("A squash hides"))).isEqualTo(hasNote);
  }

  private static List<Cell> frequency(String firstEvent, String now, String team)
      throws IOException {
    return summary(firstEvent, now, team).table(Map.of()).rows().get(0);
  }

  /** One service was deployed 8 times in the four weeks from 2 March, and 4 times before. */
  private static DoraSummary summary(String firstEvent, String now, String team)
      throws IOException {
    String rows =
        """
        [{"span": "total", "deployments": 8, "deployment_days": 8, "services": 1, "first_event": %d},
         {"span": "before", "deployments": 4}]
        """
            .formatted(day(firstEvent).getEpochSecond());
    PanelFilter filter =
        new PanelFilter(
            "acme",
            "",
            0,
            team,
            "",
            day("2026-03-02"),
            day("2026-03-30"),
            PeriodUnit.WEEK,
            ZoneOffset.UTC);
    return DoraSummary.of(new ObjectMapper().readTree(rows), filter, day(now));
  }

  private static Instant day(String day) {
    return Instant.parse(day + "T00:00:00Z");
  }
}
