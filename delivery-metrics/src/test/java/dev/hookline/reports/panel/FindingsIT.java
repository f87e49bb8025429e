package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlFiles;
import dev.hookline.factstore.FactStore;
import dev.hookline.findings.FindingStore;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.setup.AssumptionList;
import dev.hookline.reports.setup.Assumptions;
import dev.hookline.reports.setup.CatalogDocument;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.acme.AcmeHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the computation of findings, from the facts to {@code v_findings}. Each test has its own
 * organisations.
 */
class FindingsIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant MONDAY = Instant.parse("2026-12-21T00:30:00Z");

  /**
   * Inserts one deployment a day for 200 days, ending 40 days ago. The newest 50 of them failed.
   */
  private static final String DEPLOYMENTS =
      """
      INSERT INTO fact_deployments (org, row_id, service, succeeded_at, counted, failed)
      SELECT {org:String}, number, 'shop', toDateTime('2026-12-21', 'UTC') - (40 + number) * 86400, true, number < 50
      FROM numbers(200)
      """;

  private static ClickHouseClient client;

  @BeforeAll
  static void migrate() {
    client = MigratedDatabase.empty(SERVERS.clickHouse()).writer();
  }

  @Test
  void theDemoHasItsStoryAndNothingElseOnEachDayOfTheWeek() {
    Path catalog = Checkout.root().resolve("delivery-metrics/src/main/resources/demo-catalog.yaml");
    CatalogRows.insert(client, "acme", CatalogDocument.load(catalog).json().toString());
    List<Webhook> webhooks =
        new AcmeHistory(LocalDate.parse("2026-12-21")).until(MONDAY.plus(Duration.ofDays(7)));
    Instant sentUntil = Instant.MIN;

    for (int day : List.of(0, 3, 6)) {
      Instant from = sentUntil;
      Instant now = MONDAY.plus(Duration.ofDays(day));
      new EventLoader(client)
          .addAll(
              "acme", webhooks.stream().filter(w -> !w.at().isBefore(from) && w.at().isBefore(now)))
          .flush();
      FactStore.updateAll(client);
      sentUntil = now;

      // The main reviewer of payments leaves on Friday, 9 October.
      List<String> findings = findings("acme", now, "subject, kind, metric, since, stage, detail");
      assertThat(findings.get(0))
          .matches("payments \\| shift \\| lead-time \\| 2026-10-(04|05|11|12|18|19) .* pickup .*")
          .contains("its main reviewer stopped reviewing, and one person now gives");
      assertThat(mainFindings(""))
          .satisfiesExactly(
              first -> assertThat(first).matches("payments shift .*Also slower: team finance.*"),
              second -> assertThat(second).startsWith("warehouse stall"));
      assertThat(mainFindings("finance")).singleElement().asString().startsWith("payments shift");
      assertThat(findings)
          .filteredOn(finding -> finding.contains("| shift |"))
          .allMatch(
              finding ->
                  finding.matches("(payments|finance) .*|warehouse . shift . deployment-f.*"));
    }
    PanelFilter filter = PanelFilter.of("acme", MONDAY.minus(Duration.ofDays(90)), MONDAY);
    JsonNode teamVerdict = new VerdictLookup(client, filter, "team").of("finance").get("lead-time");
    assertThat(VerdictLookup.cell(teamVerdict, ValueFormat.PER_WEEK).text())
        .startsWith("worse due to payments:");
    assertThat(Assumptions.read(client, filter, PeopleVisibility.HIDDEN).lists())
        .extracting(AssumptionList::id)
        .doesNotContain("robots", "repositories", "pushes", "owners");
  }

  /** Returns the rows of the page's card for a team of the demo. */
  private static List<String> mainFindings(String team) {
    Sql panel =
        PanelFilter.of("acme", MONDAY.minus(Duration.ofDays(90)), MONDAY)
            .bind(
                "SELECT concatWithSeparator(' ', subject, kind, toString(effects)) FROM (%s\n)"
                    .formatted(Panels.all().get("findings").sql()));
    return client.strings(panel.bind("team", team));
  }

  @Test
  void failuresFromBeforeTheFirstIncidentAreNotKnown() {
    run(DEPLOYMENTS, "rollbacks");
    run(DEPLOYMENTS, "pager");
    run("INSERT INTO fact_incidents (org, opened_at) SELECT {org:String}, '2026-09-20'", "pager");

    assertThat(findings("rollbacks", MONDAY, "metric")).containsExactly("change-failure-rate");
    assertThat(findings("pager", MONDAY, "metric")).isEmpty();
  }

  @Test
  void anOldCloneAnOldImportAndARetiredServiceAreNotStalled() {
    // GitLab's events end with the last deployment, as after an import.
    for (String source : List.of("git", "github", "gitlab")) {
      run(DEPLOYMENTS.replace("number < 50", "false"), source);
      run(
          """
          INSERT INTO events_by_hour (org, source, hour)
          SELECT {org:String}, {org:String}, arrayJoin(if({org:String} = 'gitlab', ['2026-11-11'], ['2026-12-21', '2027-06-21']))""",
          source);
      run(
          """
          INSERT INTO fact_changes (org, source, pending_services, merged_at)
          SELECT {org:String}, {org:String}, ['shop'], '2026-11-11 12:00:00'""",
          source);
    }

    assertThat(findings("git", MONDAY, "text")).isEmpty();
    assertThat(findings("github", MONDAY, "text"))
        .containsExactly("Since 11 November, shop has not deployed, and 1 change waits.");
    assertThat(findings("gitlab", MONDAY, "text")).isEmpty();
    assertThat(findings("github", MONDAY.plus(Duration.ofDays(182)), "text")).isEmpty();
  }

  @Test
  void furtherServicesAndWeeksWithoutEventsAreNoShift() {
    assertThat(shiftsOfDailyDeployments("slower", "day > 80 OR day % 7 = 0"))
        .containsExactlyInAnyOrder("cart", "shop", "web", "slower");
    assertThat(shiftsOfDailyDeployments("connected", "service = 'shop' OR day < 80")).isEmpty();
    assertThat(shiftsOfDailyDeployments("retired", "service = 'shop' OR day > 80")).isEmpty();
    assertThat(shiftsOfDailyDeployments("silent", "day NOT BETWEEN 21 AND 97")).isEmpty();
  }

  @Test
  void anEventJustAfterLocalMidnightBelongsToTheNewWeek() {
    run(
        """
        INSERT INTO normalized_events (org, source, event_time)
        SELECT {org:String}, 'github', toDateTime('2026-12-14 00:05:00', 'Asia/Kathmandu')""",
        "nepal");
    Sql silent =
        Sql.of(new SqlFiles(getClass(), "dev/hookline/findings").read("silent-weeks.sql"))
            .bindAll(Map.of("org", "nepal", "tz", "Asia/Kathmandu", "weeks", 2, "now", MONDAY))
            .bind("from", Instant.parse("2026-12-06T18:15:00Z"));

    assertThat(client.list(silent, Integer.class)).containsExactly(0);
  }

  @Test
  void aCloneKnowsEachWeekFromItsFirstCommitToItsLast() {
    assertThat(shiftsOfClone("one-a-week", "week > 10 OR day = 0"))
        .containsExactly(
            "Since the week of 12 October, acme/slower has 1 instead of 5 deployments a week.");
    assertThat(shiftsOfClone("quiet-weeks", "week > 10 OR week = 1"))
        .containsExactly(
            "Since the week of 12 October, acme/slower has 0 instead of 5 deployments a week.");
    assertThat(shiftsOfClone("stale-clone", "week > 10")).isEmpty();
    assertThat(shiftsOfClone("old-clone", "week > 30")).isEmpty();
  }

  /**
   * Returns the shifts of an imported clone that has a commit and a release on each working day
   * that meets the condition.
   */
  private static List<String> shiftsOfClone(String org, String condition) {
    run(
        """
        INSERT INTO fact_deployments (org, row_id, source, service, succeeded_at, counted)
        WITH intDiv(number, 5) + 1 AS week, number % 5 AS day
        SELECT {org:String}, number, 'git', 'acme/slower',
            toDateTime('2026-12-21 12:00:00', 'UTC') - (7 * week - day) * 86400, true
        FROM numbers(200) WHERE\s"""
            + condition,
        org);
    run(
        """
        INSERT INTO fact_changes (org, row_id, source, merged_at)
        SELECT org, row_id, source, succeeded_at - 3600 FROM fact_deployments WHERE org = {org:String}""",
        org);
    run(
        """
        INSERT INTO events_by_hour (org, source, hour)
        SELECT {org:String}, 'git', min(merged_at) FROM v_changes WHERE org = {org:String}""",
        org);
    return findings(org, MONDAY, "text");
  }

  /**
   * Returns the shifts of two services of one team that deploy on each day that meets the
   * condition. Day 0 is yesterday.
   */
  private static List<String> shiftsOfDailyDeployments(String org, String condition) {
    run(
        """
        INSERT INTO fact_deployments (org, row_id, service, teams, succeeded_at, counted)
        WITH intDiv(number, 2) AS day
        SELECT {org:String}, number, ['cart', 'shop'][number % 2 + 1] AS service, ['web'],
            toDateTime('2026-12-20 12:00:00', 'UTC') - day * 86400, true
        FROM numbers(400) WHERE\s"""
            + condition,
        org);
    run(
        "INSERT INTO events_by_hour (org, hour) SELECT org, succeeded_at FROM v_deployments WHERE org = {org:String}",
        org);
    return findings(org, MONDAY, "subject");
  }

  @Test
  void onlyJobsThatAreOftenFlakyOrWaitLongAreNamed() {
    run(
        """
        INSERT INTO fact_workflow_jobs (org, row_id, repo_name, workflow, job, conclusion, finished_at, queued_seconds, run_seconds, is_flaky)
        SELECT {org:String}, number, 'acme/shop', 'CI', ['e2e', 'gpu', 'lint', 'nightly'][number % 4 + 1] AS job, 'failure',
            toDateTime('2026-12-20', 'UTC') - number * 600, if(job IN ('gpu', 'nightly'), 900, 5), if(job = 'nightly', 7200, 600),
            job = 'e2e' AND number < 124 OR job = 'lint' AND number < 24
        FROM numbers(800)""",
        "ci");

    assertThat(findings("ci", MONDAY, "text, detail"))
        .containsExactly(
            "Since 23 November, the job \"gpu\" of acme/shop usually waits 15 min for a runner."
                + " | It ran 200 times in the workflow \"CI\", and waited 2 d 2 h in all.",
            "Since 23 November, the job \"e2e\" of acme/shop failed and then passed on the same commit 31 times."
                + " | It ran 200 times in the workflow \"CI\", and these failures took 5 h 10 min.");
  }

  private static void run(String sql, String org) {
    client.execute(Sql.of(sql).bind("org", org));
  }

  private static List<String> findings(String org, Instant now, String columns) {
    new FindingStore(client).update(org, now);
    String query =
        "SELECT concatWithSeparator(' | ', %s) FROM v_findings WHERE org = {org:String} ORDER BY position";
    return client.strings(Sql.of(query.formatted(columns)).bind("org", org));
  }
}
