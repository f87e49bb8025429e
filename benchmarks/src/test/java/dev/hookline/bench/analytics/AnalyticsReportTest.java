package dev.hookline.bench.analytics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.analytics.AnalyticsReport.Inserts;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnalyticsReportTest {

  private static final AnalyticsReport REPORT =
      new AnalyticsReport(
          new Inserts(10_000, 1, 10_000_000, 1, 1.5),
          100,
          Map.of("v_issues", 3000L, "v_teams", 2001L),
          Map.of("a", 1.0, "b", 6.0, "c", 100.0, "d", 4.0, "e", 5.0, "f", 3.0));

  @Test
  void comparesEachNumberWithItsGoal() {
    assertThat(REPORT.goals().get("insert_growth").met()).isTrue();
    assertThat(REPORT.goals().get("refresh_ms").met()).isFalse();
    assertThat(REPORT.goals().get("slowest_panel_ms").met()).isTrue();
    assertThat(REPORT.met()).isFalse();
  }

  @Test
  void listsTheSlowestPanelsFirstAndLeavesOutTheOthers() {
    assertThat(String.join("\n", REPORT.text()))
        .containsSubsequence("more time, %", "50 (goal: at most 60: met)")
        .containsSubsequence("v_issues", "v_teams", "5001 (goal: at most 5000: MISSED)")
        .containsSubsequence("  c ", "  b ", "  e ", "  d ", "  f ", "each panel")
        .doesNotContain("  a ");
  }

  @Test
  void hasAllNumbersAsJson() {
    JsonNode json = new ObjectMapper().valueToTree(REPORT);
    assertThat(json.at("/inserts/growth").asDouble()).isEqualTo(0.5);
    assertThat(json.at("/refresh_ms/v_issues").asInt()).isEqualTo(3000);
    assertThat(json.at("/panel_ms")).hasSize(6);
    assertThat(json.at("/goals/refresh_ms/met").asBoolean(true)).isFalse();
  }
}
