package dev.hookline.metrics.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.Cell;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PanelHeader;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.testing.TraceHistory;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/** Tests the headline numbers, the charts and the report, as part of {@link WebPageIT}. */
abstract class PanelChecks {
  private final MetricsBrowser console;
  private final Browser browser;

  PanelChecks(MetricsBrowser console) {
    this.console = console;
    this.browser = console.browser();
  }

  static Stream<String> pages() {
    return PanelHeader.byPage(Panels.all().values()).keySet().stream();
  }

  /** Loading a page takes seconds, so this test checks all that the default filter shows. */
  @ParameterizedTest
  @MethodSource("pages")
  void aPageShowsItsPanelsAndLeadsOn(String page) throws IOException {
    console.open("page=" + page);

    everyPanelShowsTheResultOfItsQuery(page);
    if (page.equals("delivery")) {
      console.assertAccessibleInBothThemes();
    } else {
      console.assertAccessible();
    }
    switch (page) {
      case "delivery" -> {
        ratesHaveCounts();
        theLastPeriodLooksUnfinished();
        explainShowsTheRestOfACaptionAndLeadsToTheRows();
        aClickOnAPointOrItsUrlOpensItsExplanationAndEvents();
        theSlowestChangesAreBarsToScaleThatLeadToTheirPages();
      }
      case "pull-requests" -> assertTitleIsText();
      case "services" -> aServiceLeadsToItsDeliveryPage();
      default -> {}
    }
  }

  private void everyPanelShowsTheResultOfItsQuery(String page) {
    Panels.all().values().stream()
        .filter(panel -> panel.page().equals(page) && !panel.chart().equals("findings"))
        .forEach(this::assertShown);
    assertThat(
            browser.strings(
                """
            [...document.querySelectorAll("hookline-chart")].map(chart => {
              const amount = text => [...text.replaceAll(/,|working /g, "").matchAll(/([0-9.]+) ?([a-z]*)/g)]
                .reduce((sum, [, n, unit]) => sum + n * ({ min: 60, h: 3600, d: 86400 }[unit] ?? 1), 0);
              const { series } = echarts.getInstanceByDom(chart).getOption();
              const drawn = (i, r) => series.flatMap(line => line.data[r] ?? []).find(point => point.column === i + 1).value;
              return [...new Set(series.map(line => line.name))].every((_, i) => [...chart.nextSibling.querySelector("tbody").rows].every((row, r) => {
                const text = row.cells[i + 1].textContent;
                const rounding = text.includes("d") ? 3601 : text.includes("working h") ? 1801 : /h|min/.test(text) ? 61 : 0.51;
                return text === "–" ? drawn(i, r) == null : Math.abs(drawn(i, r) - amount(text)) < rounding;
              }));
            })
            """))
        .as("whether each chart draws the numbers of its table")
        .doesNotContain("false");
    assertThat(browser.texts("hookline-chart text, .card strong, .card .number"))
        .as("durations in another form")
        .noneMatch(text -> text.matches("\\d+\\.\\d+ (s|min|h|d)|0\\.\\d+ working h"));
    assertThat(browser.texts("#page > :not(.findings) ~ .value"))
        .as("headline numbers that do not come first")
        .isEmpty();
    assertThat(browser.texts("img[src=x], a[href^=javascript]")).isEmpty();
  }

  private void aClickOnAPointOrItsUrlOpensItsExplanationAndEvents() {
    String median = browser.texts("#panel-lead-time tbody td:nth-child(2)").get(0);
    browser.clickAt(
        """
        { const box = document.querySelector("#panel-lead-time hookline-chart");
          box.scrollIntoView({ block: "center" });
          const chart = echarts.getInstanceByDom(box);
          chart.dispatchAction({ type: "legendUnSelect", name: "90th percentile" });
          const [x, y] = chart.convertToPixel("grid", [0, chart.getOption().series[0].data[0].value]);
          const { left, top } = box.getBoundingClientRect();
          [left + x, top + y] }
        """);
    browser.awaitText("dialog[open] .total", median + ", the median of ");

    browser.open(browser.evaluate("location.href").asText());
    browser.awaitText("dialog[open] .total", median + ", the median of ");
    assertThat(browser.texts("dialog a[href^='?page=change']")).isNotEmpty();
    browser.click("dialog a[href*=entity]");
    browser.awaitText("dialog a[href^='api/payload']", "JSON");
    assertThat(browser.texts("dialog td")).noneMatch(text -> text.matches("[0-9a-f-]{36}"));
    closeDialog();

    String p90 = "#panel-lead-time tbody td:nth-child(3) a";
    browser.click(p90);
    browser.awaitText(
        "dialog[open] .total", browser.texts(p90).get(0) + ", the 90th percentile of ");
    closeDialog();
  }

  private void closeDialog() {
    browser.click("dialog button");
    browser.awaitTrue("!location.search.includes('explain')");
  }

  private void explainShowsTheRestOfACaptionAndLeadsToTheRows() {
    explainLeadTime();
    browser.click("#panel-lead-time .explanation a");
    browser.awaitText("dialog[open] .total", ", the median of ");
    closeDialog();
  }

  private void explainLeadTime() {
    String caption = "document.querySelector('#panel-lead-time > p')?.innerText";
    browser.awaitTrue(caption + "?.endsWith('to its deployment.')");
    browser.evaluate("document.querySelector('#panel-lead-time [aria-expanded]').focus()");
    browser.type(Keys.ENTER);
    browser.awaitTrue(caption + ".includes('only once it is deployed')");
  }

  @Test
  void aPanelThatTimesOutKeepsItsPlaceAndOffersARetry() {
    console.open("org=acme&page=search");
    browser.evaluate(
        """
        window.realFetch = fetch;
        fetch = async (url, options) => url.searchParams.get("name") === "dora"
          ? new Response("Code: 159. DB::Exception: Timeout exceeded. (TIMEOUT_EXCEEDED)", { status: 503 })
          : realFetch(url, options);
        """);
    browser.click("nav [data-page=delivery]");
    browser.awaitText("#panel-dora", "DORA");

    assertThat(browser.texts("#panel-dora").get(0)).contains("The query took too long.");
    assertThat(browser.texts("body").get(0)).doesNotContain("DB::Exception");
    String top = "document.querySelector('#panel-%s').offsetTop";
    browser.awaitTrue(top.formatted("dora") + " < " + top.formatted("lead-time"));

    browser.evaluate("fetch = realFetch; document.querySelector('.not-loaded button').click()");
    browser.awaitText("#panel-dora .values", "Lead time");
  }

  @Test
  void eachRowOfOpenInSqlHasItsPeriod() {
    console.open("org=acme&page=search");
    LocalDate from = LocalDate.parse(console.to()).minusDays(14);
    String sqlOf =
        "import('./api.js').then(api => api.get('panel', { org: 'acme', name: '%s', from: '%s', to: '%s', period: 'day' }))"
            + ".then(answer => answer.sql)";
    for (Panel panel : Panels.all().values()) {
      if (panel.parameters().contains("before")) {
        String sql = browser.evaluate(sqlOf.formatted(panel.name(), from, console.to())).asText();
        List<String> periods =
            console
                .analyst()
                .query(Sql.of(sql))
                .path("data")
                .valueStream()
                .map(row -> row.path("span").asText() + " " + row.path("period_start").asText())
                .toList();

        List<String> expected =
            new ArrayList<>(
                List.of("total " + from, "before " + from.minusDays(14), "earlier null"));
        from.datesUntil(from.plusDays(14)).forEach(day -> expected.add("period " + day));
        assertThat(periods).as(panel.name()).contains("total " + from).isSubsetOf(expected);
        if (panel.chart().equals(Panels.VALUE_CHART)) {
          assertThat(periods).as(panel.name()).doesNotHaveDuplicates().hasSizeGreaterThan(3);
        }
      }
    }
  }

  @Test
  void aLongExplanationListsItsFailuresFirstAndDownloadsEveryRow() throws IOException {
    console.open("org=" + TraceHistory.ORG + "&page=search&explain=runs");
    browser.awaitText("dialog[open] .total", "203");

    assertThat(console.download("dialog .csv", "hookline-run-attempts.csv")).hasLineCount(1 + 203);
    List<String> rows = browser.texts("dialog tbody tr");
    assertThat(rows).hasSize(200);
    assertThat(rows.subList(0, 21)).allMatch(row -> row.contains(": failure"));
    assertThat(browser.texts("dialog").get(0)).contains("Listed: 200 of 203, the failures first.");

    browser.evaluate("fetch = async () => new Response('Too many rows.', { status: 400 })");
    browser.click("dialog .csv");
    browser.awaitText("dialog [role=alert]", "Too many rows.");
  }

  private void ratesHaveCounts() {
    assertThat(browser.texts("#panel-dora strong").get(0)).matches("[\\d.]+ a week");
    assertThat(browser.texts("#panel-dora .counts").get(2)).matches("\\d+ of \\d+ deployments");
    assertThat(browser.texts("#panel-dora .note")).isEmpty();
  }

  @Test
  void missingDataIsNamedWithTheNextStep() throws IOException {
    console.open("org=acme&repo=acme/hostile");
    browser.awaitText("#panel-dora .note", "hookline catalog suggest");
    assertThat(browser.texts("#panel-dora strong")).containsOnly("–");

    console.open("org=calm&explain=change-failure-rate");
    browser.awaitText("#panel-dora", "'incidents' in the catalog");
    browser.awaitText("dialog .note", "Failures are unknown");
    assertThat(browser.texts("#panel-dora strong").get(2)).isEqualTo("–");
    closeDialog();
    aNumberLeadsToTheLineThatCountsAnEnvironment();

    console.openReport("calm");
    browser.awaitText("#panel-dora", "Failures are unknown");
  }

  private void aNumberLeadsToTheLineThatCountsAnEnvironment() {
    browser.awaitText("#panel-dora .warnings", "1 deployment went to “blue”");
    browser.click("#panel-dora .warnings a");

    browser.awaitText("#setup-environments [open]", "hookline catalog apply catalog.yaml");
    assertThat(browser.texts("#setup-environments [open] pre").get(0))
        .isEqualTo("organisation: calm\nproduction: [blue]");
  }

  private void aServiceLeadsToItsDeliveryPage() {
    String service = browser.texts("#panel-services td a").get(0);
    browser.click("#panel-services td a");

    browser.awaitText("#scope", "service " + service);
    browser.awaitText("h1", "Delivery");
    browser.awaitTrue("document.forms.filters.service.value === '" + service + "'");
  }

  private List<String> paleBars() {
    return browser.strings(
        """
        echarts.getInstanceByDom(document.querySelector("#panel-deployments hookline-chart"))
          .getOption().series[0].data.map(bar => bar.itemStyle?.opacity < 1)
        """);
  }

  private void theLastPeriodLooksUnfinished() {
    assertThat(paleBars()).containsOnlyOnce("true").endsWith("true");
    assertThat(browser.texts("#panel-lead-time hookline-chart text")).containsOnlyOnce("so far");
    assertThat(browser.texts("#panel-lead-time tr.running:last-child")).hasSize(1);
    assertThat(browser.texts("#panel-dora .sparkline .running")).isNotEmpty();
  }

  @Test
  void aPeriodThatHasEndedLooksFinished() {
    console.open("to=" + LocalDate.parse(console.to()).minusDays(3).with(DayOfWeek.MONDAY));
    assertThat(paleBars()).containsOnly("false");
    assertThat(browser.texts("hookline-chart text")).doesNotContain("so far");
    assertThat(browser.texts(".running")).isEmpty();
  }

  private void theSlowestChangesAreBarsToScaleThatLeadToTheirPages() {
    browser.click(".bars .more");

    ResultTable table = read("slow-changes");
    List<Cell> parts =
        table.rows().stream()
            .flatMap(
                row ->
                    IntStream.range(0, row.size())
                        .filter(
                            i ->
                                table
                                    .columns()
                                    .get(i)
                                    .name()
                                    .matches("(coding|pickup|review|deploy)_seconds"))
                        .mapToObj(row::get))
            .filter(cell -> cell.value().isNumber())
            .toList();
    List<Double> widths =
        browser
            .strings(
                "[...document.querySelectorAll('.stack span')].map(e => e.getBoundingClientRect().width)")
            .stream()
            .map(Double::valueOf)
            .toList();
    assertThat(widths).isNotEmpty().hasSameSizeAs(parts);
    double scale =
        widths.stream().mapToDouble(width -> width).sum()
            / parts.stream().mapToDouble(part -> part.value().asDouble()).sum();
    for (int i = 0; i < parts.size(); i++) {
      assertThat(widths.get(i) - scale * parts.get(i).value().asDouble()).isBetween(-1.0, 1.0);
    }
    assertThat(browser.texts(".bars .name")).anyMatch(name -> name.contains(HTML));
    browser.click(".bars a");
    browser.awaitTrue("/^.page=change&.*id=github/.test(location.search)");
  }

  @Test
  void theReportShowsTheSameNumbersWithoutAServer() throws IOException {
    console.openReport("acme");

    assertThat(browser.texts("h1")).containsExactly("Delivery", "Pull requests");
    assertThat(browser.texts("hookline-chart svg")).isNotEmpty();
    assertShown(Panels.all().get("dora"));
    assertTitleIsText();
    explainLeadTime();
    assertThat(browser.texts("a[href^='?']")).as("links that need a console").isEmpty();
    assertThat(console.download("#panel-lead-time .csv", "hookline-lead-time.csv"))
        .startsWith("\ufeff\"Week\",\"Median (seconds)\"");
  }

  private void assertTitleIsText() {
    browser.awaitText("#panel-waiting-for-review", HTML);
    assertThat(browser.texts("img[src=x], a[href^=javascript]")).isEmpty();
  }

  /** Compares a panel's card with the result of its query. */
  private void assertShown(Panel panel) {
    String card = "#panel-" + panel.name();
    ResultTable table = read(panel.name());
    // The page leaves out the periods before the first data.
    List<List<String>> rows =
        table.rows().stream()
            .map(row -> row.stream().map(Cell::text).toList())
            .dropWhile(row -> String.join(" ", row).matches("[\\d-]{10}( [0–])+"))
            .toList();
    if (panel.chart().equals(Panels.VALUE_CHART)) {
      assertThat(browser.texts(card + " strong"))
          .zipSatisfy(rows, (shown, row) -> assertText(panel, shown, row.get(1)));
      assertThat(browser.texts(card + " .counts").get(0))
          .isEqualToIgnoringCase(table.rows().get(0).get(2).value().asText());
      return;
    }
    List<String> names = table.columns().stream().map(ResultTable.Column::name).toList();
    List<String> cells =
        rows.stream()
            .flatMap(
                row ->
                    IntStream.range(0, row.size())
                        .filter(i -> hasText(names, names.get(i)))
                        .mapToObj(row::get))
            .toList();
    assertThat(browser.texts(card + " :is(td:not(:has(.metric)), .metric strong)"))
        .as(card)
        .zipSatisfy(cells, (shown, cell) -> assertText(panel, shown, cell));
  }

  private static boolean hasText(List<String> columns, String column) {
    boolean isInTitle =
        column.endsWith("_counts") && columns.contains(column.replace("_counts", ""));
    return !isInTitle && !column.matches("url|link|.*_(link|verdict|trend)");
  }

  /**
   * Asserts that a cell shows the expected text, except for ages and frequencies, which depend on
   * the clock.
   */
  private static void assertText(Panel panel, String shown, String expected) {
    boolean isAge =
        panel.sql().contains("now64") && expected.matches(".*\\d (working )?(s|min|h|d)");
    if (!isAge && !expected.matches("[\\d.]+ a \\w+")) {
      assertThat(shown).as(panel.name()).isEqualTo(expected);
    }
  }

  private ResultTable read(String panel) {
    return new PanelReader(console.analyst(), PeopleVisibility.VISIBLE)
        .panel(Panels.all().get(panel), console.filter("acme"));
  }
}
