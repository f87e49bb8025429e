package dev.hookline.metrics.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.metrics.MetricsApplication;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.reports.testing.TraceHistory;
import dev.hookline.reports.testing.UncountedOrganisation;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.browser.Browser;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the web page in a real Chromium, with four weeks of a simulated organisation. */
class WebPageIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String HOSTILE_PULL_REQUEST =
      """
      {"action":"opened","repository":{"id":7,"full_name":"acme/hostile"},
       "sender":{"login":"HTML","id":5,"type":"User"},
       "pull_request":{"id":11,"number":1,"title":"HTML","html_url":"javascript:alert(1)","state":"open",
         "created_at":"2020-05-15T15:20:33Z","updated_at":"2020-05-15T15:20:33Z",
         "user":{"login":"HTML","id":5,"type":"User"}}}
      """
          .replace("HTML", HTML);

  private static final String BLUE =
      "{\"id\": \"2\", \"service\": \"orders\", \"environment\": \"blue\"}";

  /**
   * Fakes a current watermark. No worker runs, so the facts would otherwise be behind after 30
   * seconds.
   */
  private static final String FACTS_STAY_CURRENT =
      "CREATE OR REPLACE VIEW fact_progress AS SELECT '' AS org, now64(3) - 10 AS current_at";

  private static MigratedDatabase database;
  @TempDir private static Path directory;
  private static MetricsBrowser console;
  private static Browser browser;

  @BeforeAll
  static void start() throws IOException {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    console = new MetricsBrowser(database, directory);
    browser = console.browser();
    Instant now = Instant.now();
    // Histories that end on a Monday are the same whenever the test runs.
    Instant monday =
        LocalDate.now(ZoneOffset.UTC)
            .with(DayOfWeek.MONDAY)
            .atStartOfDay(ZoneOffset.UTC)
            .toInstant();
    OrganisationHistory history =
        new OrganisationHistory(1, monday).span(Duration.ofDays(28)).size(4, 1);
    Stream<Webhook> waiting =
        Stream.of(
                HOSTILE_PULL_REQUEST,
                HOSTILE_PULL_REQUEST
                    .replace("11,\"number\":1", "12,\"number\":2")
                    .replace("2020-", "2021-"))
            // Add a recent edit, because the review queue counts inactive pull requests without
            // listing them.
            .flatMap(body -> Stream.of(body, editedAt(monday, body)))
            .map(
                body ->
                    new Webhook(
                        "github",
                        "pull_request",
                        "hostile" + body.hashCode(),
                        now,
                        body.getBytes(UTF_8)));
    TraceHistory.addTo(database);
    UncountedOrganisation.addTo(
        database.events(),
        "umbrella",
        new OrganisationHistory(2, monday).span(Duration.ofDays(14)).size(4, 1).webhooks(),
        List.of("Deploy", "lint", "Release " + HTML));
    database
        .events()
        .addAll("acme", Stream.concat(history.webhooks().map(WebPageIT::withHostileTitle), waiting))
        .add(
            new EventIdentity("calm", "api", "1"),
            "deployment",
            "{\"id\": \"1\", \"service\": \"orders\"}",
            now)
        .addAll("calm", Stream.of(new Webhook("api", "deployment", "2", now, BLUE.getBytes(UTF_8))))
        .flush();
    CatalogRows.insert(database.writer(), "acme", CatalogRows.SIMULATED);
    UnmergedFacts.update(database.writer());
    database
        .writer()
        .text(
            "INSERT INTO repositories (org, source, repo_id, name) SELECT 'large', 'github', number + 1,"
                + " concat('large/', if(number = 300, '%s', concat('app-', toString(number)))) FROM numbers(301)"
                    .formatted(HTML),
            "TSV");
    OwnWebhookChecks.insertEvent(database.writer());
    run("DROP TABLE fact_progress SYNC");
    run(FACTS_STAY_CURRENT);
  }

  private static void run(String sql) {
    database.writer().text(sql, "TSV");
  }

  private static String editedAt(Instant time, String pullRequest) {
    return pullRequest
        .replace("\"opened\"", "\"edited\"")
        .replaceFirst("(?<=\"updated_at\":\")[^\"]+", time.toString());
  }

  private static Webhook withHostileTitle(Webhook hook) {
    String body =
        new String(hook.body(), UTF_8).replaceAll("\"(title|summary)\": ?\"", "$0=" + HTML);
    return new Webhook(
        hook.source(), hook.eventType(), hook.deliveryId(), hook.at(), body.getBytes(UTF_8));
  }

  @AfterEach
  void noScriptFailed() {
    assertThat(browser.takeErrors()).isEmpty();
  }

  @AfterAll
  static void stop() {
    if (console != null) {
      console.close();
    }
  }

  @Nested
  class Cards extends PanelChecks {
    Cards() {
      super(console);
    }
  }

  @Nested
  class Findings extends FindingChecks {
    Findings() {
      super(console, database.writer());
    }
  }

  @Nested
  class Filters extends FilterChecks {
    Filters() {
      super(console);
    }
  }

  @Nested
  class Tables extends TableChecks {
    Tables() {
      super(console);
    }
  }

  @Nested
  class OwnWebhooks extends OwnWebhookChecks {
    OwnWebhooks() {
      super(console);
    }
  }

  @Nested
  class Traces extends TraceChecks {
    Traces() {
      super(console);
    }
  }

  @Test
  void aFormerPageLeadsToItsSuccessor() {
    console.open("page=data&team=shop");

    assertThat(browser.texts("nav [aria-current]")).containsExactly("Pipeline");
    assertThat(browser.evaluate("location.search").asText()).startsWith("?page=pipeline&team=shop");
    assertThat(browser.texts("#pipeline, #alerts, #panel-event-types")).hasSize(3);
    for (String page : List.of("alerts", "system")) {
      browser.evaluate(
          "import('./url.js').then(url => url.navigate(url.link({ page: '%s' })))".formatted(page));
      assertThat(browser.evaluate("location.search").asText()).startsWith("?page=pipeline&");
    }
    console.open("org=nobody&page=people-and-agents");
    assertThat(browser.texts("nav [aria-current]")).containsExactly("Pull requests");
  }

  @Test
  void onlyTheOrganisationWhoseFactsAreBehindOrFailedIsWarned() throws IOException {
    String scope =
        "INSERT INTO fact_scopes (org, scope, state, error, version) VALUES ('acme', 'ci/github/0', %s)";
    try {
      run(
          """
          CREATE OR REPLACE VIEW fact_progress AS
          SELECT arrayJoin(['acme', 'calm']) AS org, now64(3) - if(org = 'acme', 300, 10) AS current_at""");
      run(scope.formatted("'failed', 'a bug about octocat', 1"));
      console.setStages(new MetricsApplication().stages(console.analyst(), time -> time));

      console.open("org=acme&page=search");
      browser.awaitText("#data-warnings", "behind: they may lack events since 20");
      browser.awaitText("#data-warnings", "stay as they were: a bug about octocat");
      console.assertAccessible();
      console.open("org=acme&page=search", PeopleVisibility.HIDDEN);
      browser.awaitText("#data-warnings", "ci/github/0 in acme cannot be computed");
      assertThat(browser.texts("#data-warnings").get(0)).doesNotContain("octocat");
      console.open("org=calm&page=search");
      browser.awaitTrue("document.querySelector('#completeness[data-level]')");
      assertThat(browser.texts("#data-warnings")).containsExactly("");
    } finally {
      console.setStages(List.of());
      run(scope.formatted("'written', '', 2"));
      run(FACTS_STAY_CURRENT);
    }
  }

  @Test
  void anUnknownOrganisationHasNoData() {
    console.open("org=nobody");

    assertThat(browser.texts("#page > *")).singleElement().asString().startsWith("No data");
  }

  @Test
  void aConfiguredOrganisationWithoutEventsIsListedWithItsNextStep() {
    console.open("org=a-new");

    browser.awaitTrue("document.forms.filters.org.length > 0");
    assertThat(browser.texts("[name=org] option"))
        .containsExactly(
            "a-new", "acme", "calm", "large", "paying", "traced", "umbrella", "waiting");
    assertThat(browser.texts("#setup-steps li").get(0))
        .contains("Has a secret, no event yet", "hookline connect gitlab");
    assertThat(browser.texts("#setup-steps pre").get(1))
        .isEqualTo("hookline connect git a-new\nhookline import git DIR --org a-new");
  }

  @Test
  void setupNamesMissingEventsAndWhatCouldCount() throws IOException {
    console.open("page=setup&org=umbrella");
    browser.awaitTrue("!document.querySelector('[aria-busy=true]')");

    assertThat(browser.texts("#setup-metrics li").get(0))
        .contains("No data", "Missing from GitHub: Deployment statuses");
    assertThat(browser.texts("#setup-github li"))
        .anyMatch(row -> row.matches("Pushes\\d+ receivedLast at 20.*"))
        .anyMatch(
            row ->
                row.matches(
                    "Deployment statusesNone yet.*not use the GitHub App, tick.*Lead time"));
    assertThat(browser.texts("#setup-gitlab .note").get(0)).contains("missed deliveries");
    assertThat(browser.texts("#setup-workflows .word strong"))
        .containsExactly("Deploy", "Release " + HTML);
    assertThat(browser.texts("img[src=x]")).isEmpty();
    console.assertAccessible();
    browser.click("#setup-workflows .snippet button");
    assertThat(browser.evaluate("getSelection().toString()").asText())
        .startsWith("organisation: umbrella\ndeployments:\n  - {by: workflow, repository:");
  }

  @Test
  void withoutClickHouseThePageSaysSoAndRecovers() {
    // A second console reads through a proxy, so that the test controls when ClickHouse is
    // reachable.
    try (FaultyProxy proxy = FaultyProxy.to(URI.create(SERVERS.clickHouse().httpUrl()).getPort())) {
      int port = console.startConsole(proxy.httpUrl(), PeopleVisibility.VISIBLE);
      browser.open("http://127.0.0.1:" + port + "/?page=pipeline");
      proxy.cut();
      browser.awaitText("[data-component=clickhouse]", "Down");
      browser.awaitText("#alerts", "review-waiting");
      browser.click("nav [data-page=delivery]");
      browser.awaitText("#problem", "ClickHouse at " + proxy.httpUrl() + " does not respond");

      proxy.pass();
      browser.awaitText("#panel-dora", "Lead time");
      browser.awaitTrue("document.querySelector('#problem:empty')");
    }
  }
}
