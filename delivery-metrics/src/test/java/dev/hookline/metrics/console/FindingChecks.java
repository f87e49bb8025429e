package dev.hookline.metrics.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how the page shows findings and their markers, as part of {@link WebPageIT}. The console
 * caches its responses, so each test uses a different {@code from}.
 */
abstract class FindingChecks {
  private static final String COMPUTATION =
      """
      INSERT INTO findings FORMAT JSONEachRow
      {"org": "acme", "computed_at": "%s 06:30:00", "findings": [%s], "series": [
        {"subject_kind": "service", "subject": "acme/shop", "metric": "lead-time", "verdict": "shift"},
        {"subject_kind": "service", "subject": "acme/shop", "metric": "change-failure-rate", "verdict": "too little data"},
        {"subject_kind": "team", "subject": "search", "metric": "lead-time", "verdict": "no shift"}]}
      """;

  private final LocalDate since =
      LocalDate.now(ZoneOffset.UTC).with(DayOfWeek.MONDAY).minusWeeks(2);
  private final String shift = finding("shift", "service", "acme/shop", "lead-time");
  private final String stall = finding("stall", "service", "acme/shop", "deployment-frequency");
  private final String job = finding("flaky job", "repository", "acme/shop", "flaky-jobs");
  private final String hostile = finding("shift", "service", HTML, "lead-time");

  private final MetricsBrowser console;
  private final Browser browser;
  private final ClickHouseClient writer;

  FindingChecks(MetricsBrowser console, ClickHouseClient writer) {
    this.console = console;
    this.browser = console.browser();
    this.writer = writer;
  }

  @AfterEach
  void removeFindings() {
    writer.text("TRUNCATE TABLE findings", "TSV");
  }

  @Test
  void theFirstFewComeFirstAsTextAndTheOthersOnDemand() throws IOException {
    compute(hostile, shift, stall, job, hostile, hostile.replace("true", "false"));
    console.open("org=acme&from=3d", PeopleVisibility.HIDDEN);

    assertThat(browser.texts("#page > :first-child h2")).containsExactly("Findings");
    assertThat(visibleStates()).containsExactly("Worse", "Worse", "Stall", "Flaky job");
    assertThat(browser.texts(".findings h3"))
        .startsWith(HTML, "acme/shop", "acme/shop", "acme/shop");
    assertThat(browser.texts(".weeks > :first-child"))
        .containsSubsequence(
            "Lead time, by week", "Deployments, by week", "Flaky failures, by week");
    assertHostileNamesAreText();
    browser.click(".findings .more");
    assertThat(visibleStates()).endsWith("Flaky job", "Worse", "Better");
    console.assertAccessibleInBothThemes();

    console.openReport("acme");
    assertHostileNamesAreText();
    assertThat(browser.texts("a[href^='?']")).as("links that need a console").isEmpty();
  }

  @Test
  void eachKindShowsItsRowsAndThePageKeepsItsFilters() {
    compute(
        shift.replace("\"is_worse\"", "\"stage\": \"pickup\", \"is_worse\""),
        stall.replace("null]", "0]"),
        job);
    String query = "?org=acme&team=shop&from=4d";
    console.open(query.substring(1));
    // A stall is shaded after the bar of its last deployment.
    String box = "document.querySelector('.findings li:nth-child(2) .weeks .%s').getBBox()";
    assertThat(browser.evaluate(box.formatted("shade") + ".x").asInt()).as("percent").isEqualTo(66);
    assertThat(browser.evaluate(box.formatted("since") + ".height").asInt()).isEqualTo(1);

    browser.click(".findings li:nth-child(1) a");
    browser.awaitText("dialog[open] .total", "the median of");
    assertThat(browser.texts("dialog p").get(0)).contains("service acme/shop");
    assertThat(browser.texts("dialog th")).contains("Wait for the first review");
    closeDialog(query);

    browser.click(".findings li:nth-child(2) a");
    browser.awaitText("dialog[open] h2", "not yet live");
    closeDialog(query);

    browser.click(".findings li:nth-child(3) a");
    browser.awaitText("dialog[open] h2 + p", "acme, acme/shop, ");
    closeDialog(query);
  }

  @Test
  void anEffectIsALineBeneathItsMainFinding() {
    writer.text(
        """
        INSERT INTO findings FORMAT JSONEachRow {"org": "acme", "computed_at": "%s 06:30:00",
          "findings": [%s, %s], "main_positions": [1, 1], "effect_lines": [["Also slower: team shop"], []]}
        """
            .formatted(since, shift, finding("shift", "team", "shop", "lead-time")),
        "TSV");
    console.open("org=acme&team=shop&from=8d");

    assertThat(browser.texts(".findings h3")).containsExactly("acme/shop");
    assertThat(browser.texts(".findings .effect")).containsExactly("Also slower: team shop");
    assertThat(browser.texts(".findings .explanation[hidden]").get(0))
        .contains("Nothing else was tested for these filters");
  }

  @Test
  void aMarkedCellLeadsToItsFindingAndMarkedTiles() throws IOException {
    compute(hostile, shift, stall);
    console.open("org=acme&page=services&from=27d");
    assertThat(browser.texts("#panel-services [data-mark]"))
        .hasSize(2)
        .allMatch(text -> text.matches("\\w+ since \\d+ \\w+ "));
    assertThat(browser.texts("#panel-teams .verdict")).isEmpty();
    browser.clickAt(
        """
        { const cell = document.querySelector("td:has([data-mark=worse])");
          cell.scrollIntoView({ block: "center" });
          const { x, y } = cell.getBoundingClientRect(); [x + 12, y + 12] }
        """);

    browser.awaitText("#panel-dora", "* Too little data to test");
    assertThat(browser.texts(".findings h3")).containsExactly("acme/shop", "acme/shop");
    assertThat(browser.texts("#panel-dora [data-mark]"))
        .zipSatisfy(
            List.of("Stalled", "Worse"),
            (text, word) -> assertThat(text).startsWith(word + " since " + since.getDayOfMonth()));
    assertThat(browser.texts(".values > :has([data-mark])"))
        .noneMatch(text -> text.contains("Previous period"));
    console.assertAccessibleInBothThemes();
  }

  @Test
  void filtersThatExcludeEachOtherShowNoFinding() {
    compute(shift, stall);
    for (String other : List.of("team=search", "repo=acme/hostile")) {
      console.open("org=acme&service=acme/shop&from=9d&" + other);

      assertThat(browser.texts("#panel-dora strong")).isNotEmpty();
      assertThat(browser.texts("[data-mark], .findings h3")).as(other).isEmpty();
    }
  }

  @Test
  void withoutAFindingThePageSaysWhatWasTested() {
    console.open("org=acme&from=5d");
    browser.awaitText(".findings", "Nothing has been tested yet");

    compute();
    console.open("org=acme&from=6d");
    assertThat(browser.texts(".findings").get(0))
        .contains("does not mean that all is well", "2 of 3 metrics had enough data")
        .contains("for the test at " + since.plusWeeks(2) + " 06:30 (UTC).");
    assertThat(browser.texts("[data-mark], [data-sign]")).isEmpty();

    console.open("org=acme&team=search&service=acme/shop&from=6d");
    assertThat(browser.texts(".findings .nothing").get(0))
        .startsWith("Nothing was tested for these filters");

    String untested = COMPUTATION.replaceAll("(no )?shift", "too little data");
    writer.text(untested.formatted(since.plusWeeks(3), ""), "TSV");
    console.open("org=acme&from=7d");
    browser.awaitText(".findings", "Nothing could be tested, because there is too little data.");
  }

  private void assertHostileNamesAreText() {
    assertThat(browser.texts(".findings h3").get(0)).isEqualTo(HTML);
    assertThat(browser.texts(".findings .sentences")).allMatch(text -> text.contains(HTML));
    assertThat(browser.texts("img[src=x]")).isEmpty();
  }

  private List<String> visibleStates() {
    return browser.strings(
        "[...document.querySelectorAll('.findings li .tag')].filter(e => e.offsetParent).map(e => e.textContent)");
  }

  private void closeDialog(String expectedQuery) {
    browser.click("dialog button");
    browser.awaitTrue("location.search === '%s&to=%s'".formatted(expectedQuery, console.to()));
  }

  private void compute(String... findings) {
    String all = String.join(",", findings);
    writer.text(COMPUTATION.formatted(since.plusWeeks(2), all), "TSV");
  }

  private String finding(String kind, String subjectKind, String subject, String metric) {
    return """
        {"kind": "%s", "subject_kind": "%s", "subject": "%s", "services": ["%3$s"], "teams": ["shop"], "metric": "%s",
         "is_worse": true, "since": "%s 00:00:00", "previous_value": 1, "value": 6, "text": "%s", "detail": "%6$s",
         "weeks": ["%s", "%5$s", "%s"], "weekly_values": [1, 6, null]}
        """
        .formatted(
            kind,
            subjectKind,
            subject,
            metric,
            since,
            HTML,
            since.minusWeeks(1),
            since.plusWeeks(1));
  }
}
