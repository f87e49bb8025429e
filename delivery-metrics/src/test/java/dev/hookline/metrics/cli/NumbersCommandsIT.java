package dev.hookline.metrics.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.TestInstallation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code panel}, {@code explain} and {@code catalog} on a real ClickHouse with a few events.
 */
class NumbersCommandsIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static MigratedDatabase database;
  private static TestInstallation installation;

  @TempDir private static Path home;

  @BeforeAll
  static void insertEvents() throws Exception {
    database = MigratedDatabase.empty(STACK.clickHouse());
    ClickHouseClient writer = database.writer();
    byte[] push =
        """
        {"repository": {"id": 1, "full_name": "acme/shop"}, "sender": {"id": 7, "login": "ada"}}
        """
            .getBytes(UTF_8);
    EventLoader rows = new EventLoader(writer);
    for (String org : List.of("acme", "umbrella")) {
      for (String id : List.of("0", "1", "2")) {
        rows.add(
            Bodies.normalize(new EventIdentity(org, "github", id), "push", push, Instant.now()));
      }
    }
    // Both organisations only report through the API, and only wayne has ever had an incident.
    for (int i = 1; i <= 5; i++) {
      String service = i < 5 ? "orders" : "search";
      report(rows, "stark", "deployment", "d" + i, service, "at", 20 * i);
      report(rows, "wayne", "deployment", "d" + i, service, "at", 20 * i);
    }
    report(rows, "wayne", "incident", "i1", "orders", "opened_at", 19);
    byte[] tag =
        """
        {"repository": {"id": 9, "name": "wayne/lib", "default_branch": "main"}, "at": "%s",
         "tip": "%2$s", "tags": [{"name": "v1.0.0", "sha": "%2$s", "at": "%3$s"}]}
        """
            .formatted(Instant.now(), "a".repeat(40), Instant.now().minusSeconds(40 * 86_400L))
            .getBytes(UTF_8);
    rows.add(Bodies.normalize(new EventIdentity("wayne", "git", "1"), "refs", tag, Instant.now()));
    rows.flush();
    UnmergedFacts.update(writer);
    installation = TestInstallation.create(home, database);
  }

  @Test
  void withoutANameTheyListPanelsAndMetrics() {
    assertThat(run("panel").out()).contains("delivery\n  dora ", "DORA metrics");
    assertThat(run("explain").out()).contains("lead-time ", "From the first commit");
  }

  @Test
  void aShortenedExplanationSaysSoAndAllListsEveryRow() {
    assertThat(run("explain", "deployment-frequency", "--org=wayne", "--limit=1").out())
        .contains("the failures first; --limit or --all lists more");
    assertThat(run("explain", "deployment-frequency", "--org=wayne", "--limit=1", "--all").out())
        .contains("orders", "search")
        .doesNotContain("lists more");
  }

  @Test
  void aPanelIsATable() {
    CommandRun run = run("panel", "event-types", "--org", "acme");
    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .startsWith("Event types · acme, ")
        .containsPattern("source +event type +events +newest hour \\(UTC\\)\ngithub +push +3 +20");
  }

  @Test
  void aQueryEscapesControlCharactersInResultsAndErrors() {
    String text = "unhex('611B5B324AC29BE280AE')";
    assertThat(run("query", "SELECT 'é😀'").err()).doesNotContain("--raw");
    for (String format : List.of("PrettyCompactMonoBlock", "TSV", "JSONEachRow")) {
      CommandRun run = run("query", "SELECT " + text + " AS title", "--format", format);
      assertThat(run.out()).containsIgnoringCase("a\\u001b[2J\\u009b\\u202e");
      assertThat(run.err()).contains("--raw");
    }
    assertThat(run("query", "SELECT " + text, "--format=TSV", "--raw").out())
        .isEqualTo("a\u001b[2J\u009b\u202e\n");
    assertThat(run("query", "SELECT throwIf(1, " + text + ")", "--verbose").err())
        .contains("[2J")
        .doesNotContain("\u001b", "\u009b", "\u202e");
  }

  @Test
  void aReportIsOneHtmlFile() {
    Path file = home.resolve("report.html");
    CommandRun run = run("report", "--org=acme", "--out=" + file);
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(file).content(UTF_8).contains("acme, ", "DORA metrics").doesNotContain("{{data}}");
  }

  @Test
  void anUnsupportedFilterIsRejected() {
    assertFails(
        "--repo: these numbers are only about the whole organisation",
        "panel",
        "event-types",
        "--org",
        "acme",
        "--repo",
        "shop");
  }

  @Test
  void aPanelWithoutDataSaysSo() {
    assertThat(run("panel", "slow-changes", "--org", "acme", "--repo", "shop").out())
        .contains("\nno data\n");
    assertThat(run("panel", "dora", "--org", "acme").out()).contains("Lead time ");
    assertThat(run("explain", "lead-time", "--org", "acme").out())
        .startsWith("Lead time: no deployments\n")
        .contains("nothing to count");
  }

  @Test
  void withoutDeploymentsThereIsNoVerdictButANextStep() {
    for (String command :
        List.of("panel dora", "panel deployments", "explain deployment-frequency")) {
      assertThat(lastWeek(command + " --org=acme"))
          .contains("No production deployment is known", "hookline catalog suggest", "api.md")
          .contains("An import may still be running")
          .doesNotContain(" low ", "a week");
    }
  }

  @Test
  void withoutASourceOfFailuresTheFailureRateIsUnknown() {
    for (String command :
        List.of("panel dora", "panel deployments", "explain change-failure-rate")) {
      assertThat(lastWeek(command + " --org=stark --service=orders"))
          .contains("Failures are unknown", "'incidents' in the catalog", "api.md")
          .doesNotContain("0 %");
    }
  }

  @Test
  void theIncidentsOfOtherRepositoriesSayNothingAboutAClone() {
    assertThat(run("panel", "dora", "--org=wayne", "--repo=wayne/lib", "--from=60d").out())
        .contains("1 deployment", "Failures are unknown")
        .doesNotContain("0 %");
  }

  @Test
  void aRateHasItsCounts() {
    assertThat(lastWeek("panel dora --org=wayne"))
        .containsPattern("Deployment frequency +5 a week +5 deployments")
        .containsPattern("Change failure rate +20 % +1 of 5 deployments")
        .contains("0 of 1 failure recovered")
        .doesNotContain("Failures are unknown", "No production deployment");
    assertThat(lastWeek("explain deployment-frequency --org=wayne"))
        .startsWith("Deployment frequency: 5 a week, 5 deployments\n");
  }

  @Test
  void oneServiceHasItsOwnNumbers() {
    assertThat(lastWeek("panel dora --org=wayne --service=orders"))
        .contains("wayne, service orders")
        .containsPattern("Change failure rate +25 % +1 of 4 deployments");
    assertThat(lastWeek("panel dora --org=wayne --service=search"))
        .containsPattern("Change failure rate +0 % +0 of 1 deployment ");
    assertFails("did you mean orders?", "panel", "dora", "--org=wayne", "--service=order");
    assertFails("--service: these numbers are only about", "panel", "audits", "--service=orders");
    assertThat(lastWeek("panel services --org=wayne"))
        .containsPattern("\norders +4 a week .* 25 % ")
        .doesNotContainPattern("(?m)^(service|orders) .{120}")
        .doesNotContain("service:orders");
  }

  @Test
  void suggestPrintsTheWordsWithTheirLinesAndTheMissingSources() {
    assertThat(run("catalog", "suggest", "--org=stark").out())
        .contains(
            "* production (5 deployments): Production. Decided by: default.",
            "\norganisation: stark\nproduction: [\"!production\"]\n",
            "hookline connect gitlab");
  }

  @Test
  void aConnectedOrganisationWithoutEventsIsNoTypo() throws Exception {
    String settings = "{\"secrets\": [{\"org\": \"empty\", \"source\": \"api\"}]}";
    try (StubServer admin = new StubServer().stub("/settings", settings)) {
      TestInstallation withGateway =
          TestInstallation.create(home, database).set("admin", admin.base());
      assertThat(withGateway.run("panel", "dora", "--org=empty").err())
          .contains("no event of 'empty' has arrived yet", "catalog suggest --org empty");
      withGateway.assertFails("did you mean acme?", "panel", "dora", "--org=acm");
    }
  }

  @Test
  void anUnknownNameSuggestsTheNearestOne() {
    assertFails("panel 'leadtime' is unknown; did you mean lead-time?", "panel", "leadtime");
    assertFails("metric 'leadtime' is unknown; did you mean lead-time?", "explain", "leadtime");
    assertFails("--org 'acm' is unknown; did you mean acme?", "panel", "dora", "--org", "acm");
    assertFails("--org is missing; choose one of acme, stark, umbrella, wayne", "panel", "dora");
    assertFails(
        "--repo 'shap' is unknown; did you mean acme/shop?",
        "panel",
        "dora",
        "--org",
        "acme",
        "--repo",
        "shap");
    assertFails("--team 'a' is unknown; there are none", "panel", "dora", "--org=acme", "--team=a");
    assertFails("--period 'wek' is unknown; did you mean week?", "panel", "dora", "--period=wek");
    assertFails("did you mean Europe/Berlin?", "panel", "dora", "--tz", "Europe/Berln");
  }

  @Test
  void anInvalidTimeShowsTheExpectedFormat() {
    assertFails(
        "--from must be a day such as 2026-03-02, or a time ago such as 7d; got 'monday'",
        "panel",
        "dora",
        "--from",
        "monday");
    assertFails("--from must be before the end", "explain", "lead-time", "--from=1d", "--to=2d");
    assertFails("--limit must be 1 to 5000; got 0", "explain", "lead-time", "--limit", "0");
  }

  @Test
  void aCatalogIsAppliedOnce() throws Exception {
    Path file = home.resolve("catalog.yaml");
    Files.writeString(file, "organisation: umbrella\npeople: {Ada: [github:ada, github:adda]}\n");
    String change = "+ people.Ada: [github:ada, github:adda]\n";

    CommandRun dryRun = run("catalog", "apply", file.toString(), "--dry-run");
    assertThat(dryRun.out()).isEqualTo(change + "not applied, because of --dry-run\n");
    assertThat(dryRun.err())
        .isEqualTo(
            "hookline: warning: people.Ada: no event mentions 'github:adda';"
                + " the nearest one is github:ada\n");
    assertThat(run("catalog", "apply", file.toString()).out()).startsWith(change + "applied");
    assertThat(run("catalog", "apply", file.toString()).out()).isEqualTo("nothing to change\n");
    assertThat(run("catalog", "check", file.toString()).out()).isEqualTo(file + " is valid\n");
    assertThat(run("catalog", "show", "umbrella").out())
        .isEqualTo("organisation: umbrella\npeople:\n  Ada: [github:ada, github:adda]\n");
    assertThat(run("catalog", "show", "--defaults").out()).contains("\nhotfixes: [");
    assertFails("'umbrela' has no catalog", "catalog", "show", "umbrela");
    assertFails("Missing required subcommand", "catalog");
  }

  @Test
  void anUnknownTeamOfAServiceIsReported() throws Exception {
    Path file = home.resolve("owners.yaml");
    Files.writeString(
        file,
        """
        organisation: umbrella
        teams: {core: [github:ada]}
        services:
          api: {repository: umbrella/api, team: core}
          web: {repository: umbrella/web, team: Core}
        working_hours: {teams: {cor: {timezone: Asia/Tokyo}}}
        """);

    assertThat(run("catalog", "apply", file.toString(), "--dry-run").err())
        .contains("services.web.team: no member of 'Core' is known; write core, or list its")
        .contains("working_hours.teams: no member of 'cor' is known; write core")
        .doesNotContain("services.api.team");
  }

  @Test
  void aCorrectionWithoutAMatchIsReportedAndAnInvalidFileChangesNothing() throws Exception {
    Path file = home.resolve("corrections.yaml");
    String warning = "No incident has the id or key Q9.";
    Files.writeString(
        file, "organisation: wayne\ncorrections: [{incident: Q9, caused_by: none, why: Rain}]\n");
    assertThat(run("catalog", "apply", file.toString()).err()).contains(warning);

    Files.writeString(file, "organisation: wayne\nproduction: [!staging, live]\n");
    assertFails("line 2", "catalog", "apply", file.toString());

    CommandRun show = run("catalog", "show", "wayne");
    assertThat(show.out()).contains("incident: Q9").doesNotContain("production");
    assertThat(show.err()).contains(warning);
  }

  private static void report(
      EventLoader rows,
      String org,
      String type,
      String id,
      String service,
      String timeField,
      int hoursAgo) {
    Instant at = Instant.now().minusSeconds(3_600L * hoursAgo);
    String body =
        """
        {"id": "%s", "service": "%s", "%s": "%s"}
        """
            .formatted(id, service, timeField, at);
    rows.add(new EventIdentity(org, "api", id), type, body, at);
  }

  private static String lastWeek(String command) {
    return installation.output((command + " --from=7d").split(" "));
  }

  private static void assertFails(String message, String... arguments) {
    installation.assertFails(message, arguments);
  }

  private static CommandRun run(String... arguments) {
    return installation.run(arguments);
  }
}
