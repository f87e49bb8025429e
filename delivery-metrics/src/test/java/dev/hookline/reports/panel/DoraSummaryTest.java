package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.DoubleNode;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ResultTable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoraSummaryTest {

  @ParameterizedTest
  @CsvSource({"21, 21 a week", "1, 1 a week", "0.5, 0.5 a week", "0.019, 0.019 a week"})
  void aFrequencyIsAlwaysPerWeekAndNeverRoundedToZero(double perWeek, String text) {
    assertThat(ValueFormat.PER_WEEK.cell(DoubleNode.valueOf(perWeek)).text()).isEqualTo(text);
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
    List<Cell> frequency = summary(firstEvent, now).table(Map.of()).rows().get(0);
    assertThat(frequency.get(1).text()).isEqualTo(value);
    assertThat(frequency.get(2).text()).isEqualTo(counts);
    assertThat(frequency.get(3).text()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "2025-01-01, 3300, 30, 1 h 12 min, 55 min",
    "2025-01-01, 604800, 1, 1 h 12 min, 7 d (median of 1)",
    "2026-02-16, 3300, 30, 1 h 12 min, –"
  })
  void thePreviousValueSaysIfItRestsOnLittle(
      String firstEvent, int seconds, int changes, String value, String before) throws IOException {
    String rows =
        """
        [{"span": "total", "first_event": %d, "lead_time_median_seconds": 4320, "changes": 9},
         {"span": "before", "lead_time_median_seconds": %d, "changes": %d}]
        """
            .formatted(day(firstEvent).getEpochSecond(), seconds, changes);
    Instant now = day("2026-03-30");
    PanelFilter filter = PanelFilter.of("acme", day("2026-03-02"), now);
    List<Cell> leadTime =
        DoraSummary.of(new ObjectMapper().readTree(rows), filter, now)
            .table(Map.of())
            .rows()
            .get(1);
    assertThat(leadTime.get(1).text()).isEqualTo(value);
    assertThat(leadTime.get(3).text()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "worse, 6, 2, –, 'worse since 2 Feb: 2 a week since, 6 before'",
    "stalled, 43200, 864000, –, 'stalled since 2 Feb: a gap of 10 d, usually 12 h'",
    "no shift, null, null, 1 a week, ''",
    "too little data, null, null, 1 a week, not tested"
  })
  void aFindingShowsItsOwnTwoValuesInsteadOfThePreviousOne(
      String verdict, String from, String to, String before, String text) throws IOException {
    String json =
        "{\"verdict\": \"%s\", \"origin\": \"since 2 Feb\", \"previous_value\": %s, \"value\": %s}";
    JsonNode row = new ObjectMapper().readTree(json.formatted(verdict, from, to));
    List<Cell> frequency =
        summary("2025-01-01", "2026-03-30")
            .table(Map.of("deployment-frequency", row))
            .rows()
            .get(0);
    assertThat(frequency.get(3).text()).isEqualTo(before);
    assertThat(frequency.get(3).value().asDouble()).as("for the API").isEqualTo(1);
    assertThat(frequency.get(4).text()).isEqualTo(text);
    assertThat(frequency.get(4).value().asText()).isEqualTo(verdict);
  }

  @Test
  void deploymentsWithoutChangesNameTheNextStep() throws IOException {
    ResultTable table = summary("2025-01-01", "2026-03-30").table(Map.of());
    assertThat(table.rows().get(1).get(2).text()).isEqualTo("no changes");
    assertThat(table.notes()).anyMatch(note -> note.contains("needs its repository and commit"));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "3, true"})
  void changesFromGitSayWhereTheirLeadTimeStarts(int changes, boolean hasNote) throws IOException {
    String rows = "[{\"span\": \"total\", \"git_changes\": " + changes + "}]";
    Instant now = day("2026-03-30");
    PanelFilter filter = PanelFilter.of("acme", day("2026-03-02"), now);
    List<String> notes = DoraSummary.of(new ObjectMapper().readTree(rows), filter, now).notes();
    assertThat(notes.stream().anyMatch(note -> note.contains("author date"))).isEqualTo(hasNote);
  }

  /** One service was deployed 8 times in the four weeks from 2 March, and 4 times before. */
  private static DoraSummary summary(String firstEvent, String now) throws IOException {
    String rows =
        """
        [{"span": "total", "deployments": 8, "first_event": %d},
         {"span": "before", "deployments": 4}]
        """
            .formatted(day(firstEvent).getEpochSecond());
    PanelFilter filter = PanelFilter.of("acme", day("2026-03-02"), day("2026-03-30"));
    return DoraSummary.of(new ObjectMapper().readTree(rows), filter, day(now));
  }

  private static Instant day(String day) {
    return Instant.parse(day + "T00:00:00Z");
  }
}
