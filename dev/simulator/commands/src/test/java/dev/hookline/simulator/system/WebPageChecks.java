package dev.hookline.simulator.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.console.ConsoleConfig;
import dev.hookline.console.ConsoleServer;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import dev.hookline.standalone.servers.npm.NpmPackage;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.standalone.supervisor.Home;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The web page of a running demo, in a real Chromium. {@link DemoIT} runs these tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WebPageChecks {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final NpmPackage AXE =
      new NpmPackage(
          "axe-core",
          "4.14.1",
          "sha512-FHfa+lmNjQZfJz1q8wKqIDwC6DExcHt/pkjNQb09a3NPjCKg2rhu5qb2S4r76ASyFNNtuFooJpZe37OgudVGtQ==");
  private static final String HTML = "</script><img src=x onerror=alert(1)>";
  private static final String HOSTILE_PULL_REQUEST =
      """
      {"action":"opened","repository":{"id":7,"full_name":"acme/hostile"},
       "sender":{"login":"HTML","id":5,"type":"User"},
       "pull_request":{"id":11,"number":1,"title":"HTML","html_url":"javascript:alert(1)","state":"open",
         "created_at":"2020-05-15T15:20:33Z","updated_at":"2020-05-15T15:20:33Z",
         "user":{"login":"HTML","id":5,"type":"User"}}}
      """
          .replace("HTML", HTML);

  /** A fixed end, so that the page and the command mean the same time. */
  private final String to = LocalDate.now(ZoneOffset.UTC).plusDays(2).toString();

  private final Path home;
  private Installation target;
  private Browser browser;

  WebPageChecks(Path home) {
    this.home = home;
  }

  @BeforeAll
  void start() throws IOException {
    Optional<Path> chromium = Executables.find("chromium");
    assumeTrue(chromium.isPresent(), "chromium is not on the PATH; install Debian's package");
    target = Installation.load(new Home(home).installationFile(), System.getenv());
    browser = new Browser(chromium.get(), Files.createTempDirectory(home, "chromium"));
    browser.emulate(1360, "light");
    Path body = Files.writeString(home.resolve("hostile.json"), HOSTILE_PULL_REQUEST);
    await("the delivery")
        .atMost(LIMIT)
        .untilAsserted(
            () ->
                run(
                    "send",
                    "--source=github",
                    "--event=pull_request",
                    "--delivery=hostile",
                    "--body=" + body));
    ClickHouseClient writer = target.writer().orElseThrow();
    await("the pull request")
        .atMost(LIMIT)
        .until(
            () -> {
              writer.text("SYSTEM REFRESH VIEW v_pull_requests", "TSV");
              writer.text("SYSTEM WAIT VIEW v_pull_requests", "TSV");
              return !writer
                  .text("SELECT 1 FROM v_pull_requests WHERE repo_name = 'acme/hostile'", "TSV")
                  .isEmpty();
            });
  }

  @AfterEach
  void noScriptFailed() {
    assertThat(browser.takeErrors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"delivery", "pull-requests", "people-and-agents", "ci", "issues", "data"})
  void everyPanelShowsWhatTheCommandPrints(String page) {
    open("page=" + page);

    Panels.all().values().stream()
        .filter(panel -> panel.page().equals(page))
        .forEach(this::assertAsPrinted);
    assertThat(
            browser.strings(
                """
            [...document.querySelectorAll("hookline-chart")].map(chart => {
              const amount = text => [...text.replaceAll(",", "").matchAll(/([0-9.]+) ?([a-z]*)/g)]
                .reduce((sum, [, n, unit]) => sum + n * ({ min: 60, h: 3600, d: 86400 }[unit] ?? 1), 0);
              const { series, yAxis } = echarts.getInstanceByDom(chart).getOption();
              const unit = amount(yAxis[0].axisLabel.formatter.replace("{value}", 1));
              return series.every(({ data }, i) => [...chart.nextSibling.querySelector("tbody").rows].every((row, r) => {
                const text = row.cells[i + 1].textContent;
                const rounding = text.includes("d") ? 3601 : /h|min/.test(text) ? 61 : 0.51;
                return text === "–" ? data[r] == null : Math.abs(data[r] * unit - amount(text)) < rounding;
              }));
            })
            """))
        .as("whether each chart draws the numbers of its table")
        .containsOnly("true");
  }

  @Test
  void aClickOnAPointOrItsUrlOpensItsExplanationAndEvents() {
    open("page=delivery");
    String median = browser.texts("#panel-lead-time tbody td:nth-child(2)").get(0);
    browser.clickAt(
        """
        { const box = document.querySelector("#panel-lead-time hookline-chart");
          const chart = echarts.getInstanceByDom(box);
          chart.dispatchAction({ type: "legendUnSelect", name: "90th percentile" });
          const [x, y] = chart.convertToPixel("grid", [0, chart.getOption().series[0].data[0]]);
          const { left, top } = box.getBoundingClientRect();
          [left + x, top + y] }
        """);
    browser.awaitText("dialog[open] .total", median + ", the median of ");

    browser.open(browser.evaluate("location.href").asText());
    browser.awaitText("dialog[open] .total", median + ", the median of ");
    assertThat(browser.texts("dialog a[href^='https://github.com/acme/']")).isNotEmpty();
    browser.click("dialog a[href*=entity]");
    browser.awaitText("dialog a[href^='api/payload']", "JSON");
    browser.click("dialog button");
    browser.awaitTrue("!location.search.includes('explain')");

    String p90 = "#panel-lead-time tbody td:nth-child(3) a";
    browser.click(p90);
    browser.awaitText(
        "dialog[open] .total", browser.texts(p90).get(0) + ", the 90th percentile of ");
  }

  @Test
  void aFilterIsInTheAddressAndStaysOnOtherPages() {
    open("page=delivery");
    browser.evaluate(
        "{ const s = document.forms[0].team; s.value = 'shop'; s.dispatchEvent(new Event('change', {bubbles: true})) }");
    browser.awaitText("#scope", "acme, team shop");
    browser.click("nav [data-page=ci]");

    browser.awaitText("#panel-runs .tag", "all teams");
    assertThat(browser.evaluate("location.search").asText())
        .startsWith("?page=ci&org=acme&team=shop");
  }

  @Test
  void anUnknownOrganisationHasNoData() {
    open("org=nobody");

    assertThat(browser.texts("#page > *")).singleElement().asString().startsWith("No data");
  }

  @Test
  void titlesAndLoginsAreText() {
    open("page=pull-requests&explain=lead-time&entity=pull_request:11");

    browser.awaitText("dialog table", HTML);
    assertTitleIsText();
  }

  @Test
  void theReportShowsTheSameNumbersWithoutAServer() {
    Path file = home.resolve("report.html");
    run("report", "--org=acme", "--to=" + to, "--out=" + file);
    browser.open(file.toUri().toString());

    assertThat(browser.texts("h1")).containsExactly("Delivery", "Pull requests");
    assertThat(browser.texts("hookline-chart svg")).isNotEmpty();
    assertAsPrinted(Panels.all().get("dora"));
    assertTitleIsText();
  }

  @Test
  void thePagesFitAPhoneAndFollowTheRulesOfAccessibility() throws IOException {
    String axe = Files.readString(AXE.fetch().resolve("axe.min.js"));
    for (String page : List.of("delivery", "pipeline")) {
      open("page=" + page);
      browser.evaluate(axe + ";0");
      for (int width : List.of(380, 1360)) {
        browser.emulate(width, width == 380 ? "dark" : "light");
        browser.awaitTrue("document.documentElement.scrollWidth <= " + width);
        assertThat(
                browser.strings(
                    "axe.run().then(r => r.violations.map(v => v.help + ': ' + v.nodes[0].html))"))
            .isEmpty();
      }
    }
  }

  @Test
  void thePipelineHasAllItsFiguresAndThoseOfTheAlertRules() throws IOException {
    open("page=pipeline");

    browser.awaitText("#completeness", "Data is complete");
    browser.awaitText("[data-figure=rows]", Integer.toString(DemoIT.EVENTS + 1));
    browser.awaitTrue("!/–|Unknown/.test(document.querySelector('.drawing').textContent)");
    String rules =
        Files.readString(
            Path.of(System.getProperty("hookline.root"), "deploy/prometheus/alerts.yml"));
    List<String> names =
        Pattern.compile("hookline_(gateway|pipeline)\\w+")
            .matcher(rules)
            .results()
            .map(name -> name.group())
            .toList();
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () ->
                assertThat(metrics(target.admin()) + metrics(target.console().orElseThrow()))
                    .contains(names));
  }

  /** A second console reads through a proxy, so that the test decides when ClickHouse is back. */
  @Test
  void withoutClickHouseThePageSaysSoAndRecovers() throws IOException {
    try (FaultyProxy proxy = FaultyProxy.to(target.clickhouse().url().getPort());
        ConsoleServer console =
            new ConsoleServer(
                Settings.load(
                    Path.of(System.getProperty("hookline.root"), "conf/console.yaml"),
                    ConsoleConfig.class,
                    Map.of(
                        "HOOKLINE_CONSOLE_PORT",
                        "0",
                        "HOOKLINE_CLICKHOUSE",
                        proxy.httpUrl(),
                        "HOOKLINE_ADMIN",
                        target.admin().toString(),
                        "HOOKLINE_FLINK",
                        target.flink().toString())))) {
      browser.open("http://127.0.0.1:" + console.start() + "/?page=pipeline");
      proxy.cut();
      browser.awaitText("[data-component=clickhouse]", "Down");
      browser.click("nav [data-page=delivery]");
      browser.awaitText("#problem", "ClickHouse at " + proxy.httpUrl() + " does not answer");

      proxy.pass();
      browser.awaitText("#panel-dora", "Lead time");
      browser.awaitTrue("document.querySelector('#problem:empty')");
    }
  }

  private void assertTitleIsText() {
    browser.awaitText("#panel-waiting-for-review", HTML);
    assertThat(browser.texts("img[src=x], a[href^=javascript]")).isEmpty();
  }

  private void assertAsPrinted(Panel panel) {
    String card = "#panel-" + panel.name();
    String table = run("panel", panel.name(), "--to=" + to).split("\n\n", -1)[1];
    // The page leaves out the periods before the first data.
    List<List<String>> printed =
        table
            .lines()
            .skip(1)
            .dropWhile(line -> line.matches("[\\d-]{10}( +[0–])+"))
            .map(line -> List.of(line.strip().split(" {2,}")))
            .toList();
    if (panel.chart() == Panel.Chart.VALUE) {
      assertThat(browser.texts(card + " strong"))
          .isEqualTo(printed.stream().map(row -> row.get(1).replace("–", "No data")).toList());
      return;
    }
    List<String> shown = browser.texts(card + " td");
    int columns = browser.texts(card + " th").size();
    assertThat(browser.texts(card + " tbody tr")).as(card).hasSameSizeAs(printed);
    for (int i = 0; i < shown.size(); i++) {
      String cell = printed.get(i / columns).get(i % columns);
      boolean isAge = panel.sql().contains("now64") && cell.matches(".*\\d (s|min|h|d)");
      if (!isAge && !cell.endsWith("…")) {
        assertThat(shown.get(i)).as("%s in%n%s", card, table).isEqualTo(cell);
      }
    }
  }

  private static String metrics(URI server) throws IOException, InterruptedException {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(server.resolve("/metrics")).timeout(LIMIT).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private void open(String query) {
    browser.open(target.console().orElseThrow() + "/?to=" + to + "&" + query);
  }

  private String run(String... arguments) {
    CommandRun run = CommandRun.ofDistribution(home, arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
