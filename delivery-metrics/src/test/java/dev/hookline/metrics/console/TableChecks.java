package dev.hookline.metrics.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.panels.PeopleVisibility;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests sorting, metric cells and CSV export, as part of {@link WebPageIT}. */
abstract class TableChecks {
  private final MetricsBrowser console;
  private final Browser browser;

  TableChecks(MetricsBrowser console) {
    this.console = console;
    this.browser = console.browser();
  }

  @Test
  void aColumnSortsByItsRawValuesWithUnknownOnesLast() {
    show(
        "[['name'], ['wait_seconds', 'SECONDS']]",
        "[['pr#10', [7200, '2 h']], ['', [null, '–']], ['pr#9', [86400, '1 d']], ['PR#11', [0, '0 s']]]");

    assertThat(sortBy(2)).containsExactly("descending", "1 d", "2 h", "0 s", "–");
    assertThat(sortBy(2)).containsExactly("ascending", "0 s", "2 h", "1 d", "–");
    assertThat(sortBy(2)).containsExactly("null", "2 h", "–", "1 d", "0 s");
    assertThat(sortBy(1)).containsExactly("ascending", "pr#9", "pr#10", "PR#11", "");
    assertThat(sortBy(1)).containsExactly("descending", "PR#11", "pr#10", "pr#9", "");
  }

  @Test
  void theOrderAndTheFocusSurviveARefresh() {
    // The waiting times keep growing, so each refresh replaces the card.
    String card = "#panel-waiting-for-review ";
    console.open("org=acme&page=search");
    browser.evaluate(
        "{ const real = setTimeout; setTimeout = (task, ms) => real(task, Math.min(ms, 1000)) }");
    browser.click("nav [data-page=pull-requests]");
    browser.awaitText(card + "td", "acme/hostile#1");
    browser.evaluate(
        "(window.old = document.querySelector('" + card + "th.number button')).focus()");
    browser.evaluate("old.click(), old.click()");

    browser.awaitTrue("!old.isConnected");
    assertThat(browser.texts(card + "[aria-sort=ascending] :focus")).containsExactly("Waiting");
    assertThat(browser.texts(card + "td:first-child"))
        .hasSizeGreaterThan(1)
        .endsWith("acme/hostile#1");
  }

  @Test
  void aLongTableIsFolded() {
    show("[['name']]", "Array.from({ length: 300 }, (_, i) => ['row ' + i])");

    assertThat(browser.texts("#panel-test td")).hasSize(300);
    assertThat(browser.evaluate("document.querySelector('#panel-test').offsetHeight").asInt())
        .isLessThan(500);
  }

  @Test
  void backReturnsToThePlaceInAnUnfoldedList() {
    String unfolded = "#panel-slow-changes .more[aria-expanded=true]";
    console.open("org=acme");
    browser.click("#panel-slow-changes .more");
    browser.evaluate("document.querySelector('%s').scrollIntoView()".formatted(unfolded));
    int place = browser.evaluate("scrollY").asInt();
    browser.click("#panel-slow-changes li:last-child a");
    browser.awaitText("#trace-properties", "Counted");

    browser.evaluate("history.back()");

    browser.awaitText("#panel-slow-changes", "Show");
    assertThat(browser.texts(unfolded)).hasSize(1);
    assertThat(browser.evaluate("scrollY").asInt()).isPositive().isEqualTo(place);
  }

  @Test
  void onAPhoneTheFirstCellSaysWhoseRowItIs() {
    show(
        "[['job'], ['workflow'], ['repository'], ['attempts', 'NUMBER']]",
        "[['test', 'CI', 'acme/shop', 1], ['test', 'CI', 'acme/cart', 2]]");
    String shown = "getComputedStyle(document.querySelector('#panel-test td'), '::after').content";

    assertThat(browser.evaluate(shown).asText()).isEqualTo("none");
    try {
      browser.emulate(380, "light");
      assertThat(browser.evaluate(shown).asText()).contains("CI · acme/shop");
    } finally {
      browser.emulate(1360, "light");
    }
  }

  @Test
  void aHeaderThatIsDataKeepsItsCase() throws IOException {
    show("[['day'], ['[eur]', 'NUMBER', 'eur'], ['[link]', 'NUMBER', 'link']]", "[['1', 2, 3]]");

    assertThat(browser.texts("#panel-test th")).containsExactly("Day", "eur", "link");
    assertThat(download()).contains("\"Day\",\"eur\",\"link\"");
  }

  @Test
  void anEmptyTableIsOneLine() {
    show("[['name']]", "[]");

    assertThat(browser.evaluate("document.querySelector('#panel-test').offsetHeight").asInt())
        .isBetween(10, 40);
  }

  @Test
  void noTextOfACsvFileIsAFormula() throws IOException {
    show(
        "[['=title'], ['wait_seconds', 'SECONDS'], ['link']]",
        """
        ["=1+1", "+1", "-1", "@a", "\\tb", "\\rb", "  =1", "\\u200b=1", "＝1", "＋1", "－1", "＠a", "a;=1", "a\\n=1",
         'a",=1', "a-b é", ["=1", "b"], null].map(text => [[text, "shown"], [-1.5, "rounded"], "change:1"])
        """);

    assertThat(download())
        .isEqualTo(
            "\ufeff\"'=title\",\"Wait (seconds)\"\r\n"
                + String.join(
                    "\",-1.5\r\n\"",
                    "\"'=1+1",
                    "'+1",
                    "'-1",
                    "'@a",
                    "'\tb",
                    "'\rb",
                    "'  =1",
                    "'\u200b=1",
                    "'＝1",
                    "'＋1",
                    "'－1",
                    "'＠a",
                    "a;'=1",
                    "a\n'=1",
                    "a\"\",=1",
                    "a-b é",
                    "'=1, b")
                + "\",-1.5\r\n,-1.5\r\n");
  }

  @Test
  void aMetricIsOneCellThatOnlyAFindingMarks() throws IOException {
    show(
        """
        [["service"], ["link"], ...[["deployment_frequency", "NUMBER"], ["lead", "SECONDS"], ["failed", "SHARE"]]
          .flatMap(([m, unit]) => [[m, unit], [m + "_counts"], [m + "_verdict"], [m + "_trend"]])]
        """,
        """
        ["no shift", "worse", "better", "too little data", ""].map(verdict =>
          ["s", "service:s", ...[1, 2, 3].flatMap(() => [0.5, "of 12", verdict, [[1, null, 2, 3], ""]])])
        """);

    assertThat(browser.texts("#panel-test th"))
        .containsExactly("Service", "Deployment frequency", "Lead", "Failed");
    assertThat(browser.texts("#panel-test .sparkline")).hasSize(15);
    assertThat(
            browser.strings(
                "[...document.querySelectorAll('a[data-mark]')].map(a => a.text.trim() + a.dataset.sign)"))
        .containsExactly(
            "Worse-1", "Also worse1", "Also worse1", "Better1", "Also better-1", "Also better-1");
    assertThat(browser.texts("#panel-test td:last-child .verdict"))
        .map(String::strip)
        .containsExactly("Also worse", "Also better");
    assertThat(browser.texts("#panel-test .untested")).isEmpty();
    assertThat(browser.texts("#panel-test .legend"))
        .singleElement()
        .asString()
        .endsWith("lead in 1 of 5, failed in 1 of 5 rows.");
    assertThat(download().lines())
        .contains("\"s\"" + ",0.5,\"of 12\",\"worse\"".repeat(3))
        .first()
        .asString()
        .contains(
            "\"Deployment frequency (per week)\"",
            "\"Lead (seconds)\",\"Lead, counts\",\"Lead, verdict\"");
    console.assertAccessibleInBothThemes();
  }

  @Test
  void hiddenPeopleAreNeitherInATableNorInItsFile() throws IOException {
    for (PeopleVisibility people : PeopleVisibility.values()) {
      console.open("page=search&explain=lead-time&entity=pull_request:11&org=acme", people);
      browser.awaitText("dialog table", "opened");
      assertThat(browser.texts("img[src=x], a[href^=javascript]")).isEmpty();
      String file = console.download("dialog .csv", "hookline-events.csv");

      assertThat(List.of(browser.texts("dialog table").get(0), file))
          .allMatch(
              text -> text.contains(HTML) == (people == PeopleVisibility.VISIBLE),
              "names the sender if " + people);
    }
  }

  /**
   * Adds a table to the page. A column is [name, unit, label], and a cell is a value or [value,
   * text].
   */
  private void show(String columns, String rows) {
    console.openEmptyPage();
    browser.evaluate(
        """
        import("./metric-panel.js").then(({ metricPanelCard }) => document.querySelector("main").append(
          metricPanelCard({ name: "test", title: "Test", about: "A test.", chart: "table" }, { table: {
            notes: [],
            columns: (%s).map(([name, unit, label]) => ({ name, unit, label: label ?? name.replace(/_seconds|.*_(?=counts|verdict)/, "").replace("_", " ") })),
            rows: (%s).map(row => row.map(cell =>
              Array.isArray(cell) ? { value: cell[0], text: cell[1] } : { value: cell, text: String(cell) })),
          } })))
        """
            .formatted(columns, rows));
  }

  /** Clicks a header, and returns its aria-sort and the texts below it. */
  private List<String> sortBy(int column) {
    String cell = "#panel-test tr > :nth-child(" + column + ")";
    browser.click(cell + " button");
    return browser.strings(
        "[...document.querySelectorAll('%s')].map((e, i) => i ? e.textContent : e.ariaSort)"
            .formatted(cell));
  }

  private String download() throws IOException {
    return console.download("#panel-test .csv", "hookline-test.csv");
  }
}
