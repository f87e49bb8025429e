package dev.hookline.reports.panel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.metrics.cli.FindingsCommand;
import dev.hookline.panels.Cell;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.api.FindingsAnswer;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the panels agree with each other. The "acme" organisation is simulated, and the
 * "large" organisation has 300 services whose facts are inserted directly.
 */
class PanelsIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant END = Instant.parse("2026-03-02T00:00:00Z");

  /** Each service deploys one change a day for 60 days. Only s8 has a failure; s9 is a clone. */
  private static final String DEPLOYMENTS =
      """
      INSERT INTO fact_deployments (org, row_id, source, repo_id, service, succeeded_at, counted, failed, deployment_key)
      SELECT 'large', number, if(s = 9, 'git', 'github'), s, concat('s', toString(s)), at, true, s = 8 AND day = 3,
          toString(number)
      FROM (SELECT number, number % 300 AS s, intDiv(number, 300) AS day,
          toDateTime('2026-03-01 12:00:00', 'UTC') - day * 86400 AS at FROM numbers(18000))
      """;

  /** The reviews of s7 became slow 28 days ago. Every third change is AI-assisted. */
  private static final String CHANGES =
      """
      INSERT INTO fact_changes (org, row_id, number, author_kind, assistant, repo_id, service, services, merged_at, deployed_at,
          counted, failed, coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, deployment_keys)
      SELECT org, row_id, row_id, 'human', if(toDayOfYear(succeeded_at) % 3 = 0, 'Claude', NULL), repo_id, service,
          [service], succeeded_at, succeeded_at, true, failed, 3600,
          if(service = 's7' AND succeeded_at > '2026-02-02', 86400, 3600) AS pickup, 3600, 3600, 10800 + pickup, [deployment_key]
      FROM fact_deployments WHERE org = 'large'
      """;

  /** 60 old changes wait for s1, and one belongs to a service that never deployed. */
  private static final String UNDEPLOYED =
      """
      INSERT INTO fact_changes (org, row_id, change_key, author_kind, services, pending_services, merged_at)
      SELECT 'large', 100000 + number, concat('w', toString(number)), 'bot', if(number = 60, ['library'], ['s1', 's2']),
          if(number = 60, [], ['s1']), if(number = 60, toDateTime('2026-02-20'), toDateTime('2025-01-01') + number)
      FROM numbers(61)
      """;

  /**
   * The lead time of s7 shifted on Monday, 2 February, Berlin time. Its failure rate has too little
   * data to test.
   */
  private static final String FINDINGS =
      """
      INSERT INTO findings FORMAT JSONEachRow
      {"org": "large", "computed_at": "2026-03-02 00:00:00",
       "findings": [{"kind": "shift", "subject_kind": "service", "subject": "s7", "services": ["s7"],
                     "metric": "lead-time", "is_worse": true, "since": "2026-02-01 23:00:00",
                     "previous_value": 14400, "value": 97200}],
       "series": [{"subject_kind": "service", "subject": "s7", "metric": "lead-time", "verdict": "shift"},
                  {"subject_kind": "service", "subject": "s7", "metric": "change-failure-rate", "verdict": "too little data"},
                  {"subject_kind": "service", "subject": "s8", "metric": "lead-time", "verdict": "no shift"},
                  {"subject_kind": "team", "subject": "s9", "metric": "lead-time", "verdict": "no shift"}]}
      """;

  /** Each account has one open bug. */
  private static final String BUGS =
      """
      INSERT INTO fact_issues (org, row_id, source, assignee_id, is_bug, priority, created_at)
      SELECT org, cityHash64(source, account_id), source, account_id, true,
          if(source = 'github', 'High', NULL), '2026-01-01'
      FROM v_accounts WHERE org = 'acme'
      """;

  /** 300 jobs ran twice. The longer a job runs, the less it waits. Only j150 is flaky. */
  private static final String JOBS =
      """
      INSERT INTO fact_workflow_jobs (org, row_id, job_id, job, conclusion, is_flaky, finished_at, run_seconds, queued_seconds, url)
      SELECT 'large', number, number, concat('j', toString(j)), if(number = 150, 'failure', 'success'), number = 150,
          '2026-02-10', 10 * j + run, 10 * (300 - j) + run, concat('run/', toString(number))
      FROM (SELECT number, number % 300 AS j, intDiv(number, 300) AS run FROM numbers(600))
      """;

  /**
   * Pull requests that have all waited for years: 55 in s1 with recent activity, and 60 in s2
   * without.
   */
  private static final String QUEUE =
      """
      INSERT INTO fact_pull_requests (org, row_id, number, services, next_actor, waiting_since, last_activity_at)
      SELECT 'large', number, number, [if(number < 55, 's1', 's2')], 'reviewers', '2020-01-01',
          now() - if(number < 55, 29, 31) * 86400
      FROM numbers(115)
      """;

  /** An event every 7 minutes for 300 days, and every third has no time in its payload. */
  private static final String EVENTS =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, event_time, payload_time)
      SELECT 'steady', 'github', 'push', toString(number), toDateTime('2025-07-01', 'UTC') + number * 420 AS at,
          if(number % 3 = 0, toDateTime(0, 'UTC'), at)
      FROM numbers(61700)
      """;

  private static ClickHouseClient client;
  private static PanelReader reader;

  @BeforeAll
  static void insert() {
    client = MigratedDatabase.empty(SERVERS.clickHouse()).writer();
    new EventLoader(client)
        .addAll(
            "acme", new OrganisationHistory(1, END).span(Duration.ofDays(70)).size(6, 2).webhooks())
        .add(
            new EventIdentity("calm", "api", "1"),
            "deployment",
            "{\"id\": \"1\", \"service\": \"orders\"}",
            END.minusSeconds(3_600))
        .flush();
    CatalogRows.insert(client, "acme", CatalogRows.SIMULATED);
    UnmergedFacts.update(client);
    Stream.of(DEPLOYMENTS, CHANGES, UNDEPLOYED, BUGS, JOBS, QUEUE, FINDINGS, EVENTS)
        .forEach(sql -> client.text(sql, "TSV"));
    reader = new PanelReader(client, PeopleVisibility.HIDDEN);
  }

  @ParameterizedTest
  @CsvSource({"acme, service, .*", "acme, team, .*", "calm, service, .*", "large, service, s[789]"})
  void eachRowEqualsTheDeliveryPageWithThatFilter(String org, String kind, String names) {
    List<Map<String, Cell>> rows =
        rows(kind + "s", filter(org)).stream()
            .filter(row -> row.get(kind).text().matches(names))
            .toList();

    assertThat(rows).isNotEmpty();
    for (Map<String, Cell> row : rows) {
      String name = row.get(kind).text();
      assertThat(row.get("link").text()).isEqualTo(kind + ":" + name);
      for (Map<String, Cell> metric : rows("dora", filter(org, kind, name))) {
        String column = metric.get("metric").value().asText().replace('-', '_');
        assertThat(texts(row, column + "_counts", column + "_trend"))
            .as(name + " " + column)
            .isEqualTo(texts(metric, "counts", "trend"));
        assertThat(row.get(column)).isEqualTo(metric.get("value"));
        assertThat(row.get(column + "_verdict").value()).isEqualTo(metric.get("verdict").value());
      }
      for (Map<String, Cell> metric : rows("pull-request-summary", filter(org, kind, name))) {
        if (metric.get("metric").value().asText().equals("time-to-first-review")) {
          assertThat(row.get("time_to_first_review").value())
              .isEqualTo(metric.get("value").value());
        }
      }
    }
  }

  @Test
  void theTeamsAndNoTeamAddUpToTheOrganisation() {
    List<String> teams =
        rows("teams", filter("acme")).stream().map(row -> row.get("team").text()).toList();

    assertThat(teams).contains("shop").endsWith("no team");
    for (String count : List.of("deployments", "changes")) {
      assertThat(teams.stream().mapToLong(team -> doraCount(count, team)).sum())
          .as(count)
          .isPositive()
          .isEqualTo(doraCount(count, ""));
    }
  }

  private static long doraCount(String column, String team) {
    String sql =
        """
        SELECT %s FROM v_dora(org = 'acme', repo_id = 0, team = '%s', period = '', tz = 'UTC',
            `from` = '2025-01-01 00:00:00', `to` = '2027-01-01 00:00:00')""";
    return Long.parseLong(client.text(sql.formatted(column, team), "TSV").strip());
  }

  @Test
  void amongHundredsOfServicesOnlyTheTestedOnesHaveAVerdict() {
    PanelFilter filter = filter("large");
    List<Map<String, Cell>> rows = rows("services", filter);

    assertThat(rows.stream().map(row -> row.get("service").text())).hasSize(301).isSorted();
    assertThat(new NameLookup(client).services("large")).hasSize(300);
    assertThat(texts(rows.get(0), "service", "lead_time", "lead_time_counts"))
        .containsExactly("library", "–", "no deployments");
    assertThat(rows)
        .filteredOn(row -> !row.get("lead_time_verdict").value().asText().isEmpty())
        .extracting(
            row -> texts(row, "service", "lead_time_verdict", "change_failure_rate_verdict"))
        .containsExactly(
            List.of("s7", "worse since 2 Feb: 1 d 3 h since, 4 h before", "not tested"),
            List.of("s8", "", ""));
    assertThat(rows)
        .filteredOn(
            row -> row.get("change_failure_rate_counts").text().equals("no source of failures"))
        .extracting(row -> row.get("service").text())
        .containsExactly("s9");
    assertThat(rows("services", filter("large", "period", "day", "from", "2023-01-01")))
        .allSatisfy(row -> assertThat(row.get("lead_time_trend").value()).hasSize(13));
  }

  @ParameterizedTest
  @CsvSource({
    "2026-02-23, 2026-03-02, 1 d 3 h, –, 'worse since 2 Feb: 1 d 3 h since, 4 h before'",
    "2026-01-26, 2026-02-02, 4 h, 4 h, ''"
  })
  void aLastingShiftIsMarkedFromItsDateOn(
      String from, String to, String value, String before, String verdict) {
    PanelFilter filter = filter("large", "service", "s7", "from", from, "to", to);

    assertThat(texts(rows("dora", filter).get(1), "value", "before", "verdict"))
        .containsExactly(value, before, verdict);
    assertThat(rows("findings", filter))
        .extracting(row -> texts(row, "subject", "since_day", "tested_series", "small_series"))
        .containsExactly(List.of("s7", "2026-02-02", "1", "1"));
  }

  @Test
  void aLongListOfEventsSaysThatItIsCut() {
    client.text(
        "INSERT INTO normalized_events (org, event_id, entity_id) SELECT 'busy', toString(number), 'issue:1' FROM numbers(501)",
        "TSV");

    assertThat(reader.events(filter("busy"), "issue:1").notes())
        .singleElement()
        .asString()
        .contains("first 500");
  }

  @Test
  void aMetricWithoutDataHasNoShift() {
    PanelFilter filter = filter("large", "service", "s7", "from", "2026-03-02", "to", "2026-03-09");

    assertThat(texts(rows("dora", filter).get(1), "value", "verdict")).containsExactly("–", "");
  }

  @Test
  void anExplanationListsAllRowsOrRefuses() {
    Explanation deployments = Panels.explanations().get("deployment-frequency");
    ResultTable all =
        reader.explain(deployments, filter("large"), "", PanelReader.ALL_ROWS).table();

    assertThat(all.rows()).hasSize(28 * 300);
    assertThat(all.toJson().at("/rows/0/object").asText()).as("the only failure").isEqualTo("s8");
    PanelFilter longer = filter("large", "from", "2025-12-01");
    assertThatThrownBy(() -> reader.explain(deployments, longer, "", PanelReader.ALL_ROWS))
        .hasMessageContainingAll("18,000 rows", "limit is 10,000 rows", "shorter time range");
  }

  @Test
  void aServiceKeepsItsFindingUnderAnotherFilter() {
    assertThat(new VerdictLookup(client, filter("large", "team", "no team"), "service").of("s7"))
        .containsKey("lead-time");
  }

  @Test
  void findingsDoNotBlameTheDataForFiltersThatExcludeEachOther() {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);

    FindingsCommand.print(
        new Terminal(out, out, false, 0),
        "large",
        FindingsAnswer.read(client, "large", "s8", "s9"));

    assertThat(printed.toString(UTF_8)).startsWith("Nothing was tested for these filters");
  }

  @Test
  void theColumnsOfAnAuditAddUp() {
    client.text(
        """
        INSERT INTO audits (audited_at, accepted, rows, rejected, lost, settled, report)
        SELECT toDateTime('2026-02-10') + number, 696, 559, 7, 1, number, '{"from_offsets": {"0": 100, "1": 0}, "to_offsets": {"0": 500, "1": 300}}'
        FROM numbers(2)
        """,
        "TSV");

    Map<String, Cell> audit = rows("audits", filter("acme")).get(0);
    assertThat(texts(audit, "events_compared", "stored", "duplicates_dropped", "rejected", "lost"))
        .containsExactly("700", "559", "133", "7", "1");
    assertThat(texts(rows("audits", filter("acme")).get(1), "result", "duplicates_dropped"))
        .containsExactly("not settled", "–");
  }

  @Test
  void theNewestAuditIsListedEvenWithoutEvents() {
    client.text(
        """
        INSERT INTO audits (audited_at, continuous, settled, ok, accepted, invented)
        SELECT toDateTime('2026-05-05', 'UTC') + number * 60, 1, 1, number != 1, number = 0, number = 1 FROM numbers(4)
        """,
        "TSV");

    assertThat(rows("audits", filter("acme", "from", "2026-05-04", "to", "2026-05-11")))
        .extracting(row -> row.get("audited_at").text().substring(11) + row.get("result").text())
        .containsExactly("00:03good", "00:01wrong", "00:00good");
  }

  @Test
  void thePreviousPeriodHasItsDates() {
    assertThat(table("dora", filter("acme")).columns().get(3).label())
        .isEqualTo("before (5 Jan 2026 to 1 Feb 2026)");
  }

  @Test
  void aServiceWithoutARecentDeploymentNamesItsLastOne() {
    PanelFilter later = filter("large", "service", "s1", "from", "2026-05-04", "to", "2026-05-11");

    assertThat(table("dora", later).notes())
        .containsExactly(
            "Nothing was deployed to production in this period. The last deployment was on 2026-03-01.");
  }

  @Test
  void eachHeadlineEqualsItsExplanationNowAndInTheTimeBefore() {
    String service = rows("services", filter("acme")).get(0).get("service").text();
    for (List<String> choice : List.of(List.of("team", ""), List.of("service", service))) {
      PanelFilter now = filter("acme", choice.get(0), choice.get(1));
      PanelFilter before =
          filter("acme", choice.get(0), choice.get(1), "from", "2026-01-05", "to", "2026-02-02");
      for (String panel :
          Panels.all().keySet().stream().filter(name -> name.endsWith("-summary")).toList()) {
        List<Map<String, Cell>> rows = rows(panel, now);
        assertThat(rows).as(panel).isNotEmpty();
        for (Map<String, Cell> row : rows) {
          JsonNode explains = row.get("metric").value();
          if (!explains.asText().isEmpty()) {
            assertExplained(explains.asText(), now, row.get("value").value());
            if (choice.get(1).isEmpty()) {
              assertExplained(explains.asText(), before, row.get("before").value());
            }
          }
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "pull-request-summary, 1, time-to-first-review, median_working_seconds",
    "pull-request-summary, 2, time-to-merge, median_working_seconds"
  })
  void theTrendOfAHeadlineIsTheChartBelowIt(String summary, int row, String chart, String series) {
    PanelFilter filter = filter("acme", "team", "shop", "tz", "Asia/Kolkata", "period", "day");
    assertThat(rows(summary, filter).get(row).get("trend").value())
        .containsExactlyElementsOf(
            rows(chart, filter).stream().map(chartRow -> chartRow.get(series).value()).toList());
  }

  @ParameterizedTest
  @CsvSource({"pull-request-summary", "ci-summary", "issue-summary"})
  void aPointOfATrendEqualsTheExplanationOfItsWeek(String summary) {
    PanelFilter week = filter("acme", "team", "shop", "tz", "Asia/Kolkata", "at", "2026-02-09");
    assertThat(rows(summary, filter("acme", "team", "shop", "tz", "Asia/Kolkata")))
        .filteredOn(row -> !row.get("metric").value().asText().isEmpty())
        .isNotEmpty()
        .allSatisfy(
            row ->
                assertExplained(
                    row.get("metric").value().asText(), week, row.get("trend").value().get(1)));
  }

  @Test
  void amongHundredsOfJobsTheWorstByEachMeasureAreListedAndLinkToTheirWorstRuns() {
    List<Map<String, Cell>> rows = rows("jobs", filter("large"));

    assertThat(rows)
        .extracting(row -> texts(row, "job", "url"))
        .startsWith(List.of("j150", "run/150"))
        .contains(List.of("j0", "run/300"), List.of("j299", "run/599"));
    assertThat(rows.stream().map(row -> row.get("job").text())).contains("j15", "j284");
    assertThat(table("jobs", filter("large")).notes()).containsExactly("Listed: 50 of 300 rows.");
  }

  @ParameterizedTest
  @CsvSource({"effort-by-type, changes", "effort-by-epic, changes", "open-bugs, open"})
  void eachCountLeadsToAsManyRows(String panel, String column) {
    for (PanelFilter filter : List.of(filter("acme"), filter("acme", "team", "shop"))) {
      assertThat(rows(panel, filter))
          .isNotEmpty()
          .allSatisfy(
              row -> {
                String[] link = row.get(column + "_link").text().split(":", 3);
                Sql query = filter.bind(Panels.explanations().get(link[1]).totalSql());
                assertThat(
                        client
                            .query(query.bind("series", link[2]))
                            .at("/data/0/counted_rows")
                            .asLong())
                    .isEqualTo(row.get(column).value().asLong());
              });
    }
  }

  @Test
  void aCountIsNotComparedWithATimeThatTheDataCoversOnlyPartly() {
    Map<String, Cell> runs = rows("ci-summary", filter("acme", "from", "2026-01-12")).get(0);
    assertThat(runs.get("before").text()).isEqualTo("–");
    assertThat(rows("ci-summary", filter("acme")).get(0).get("before").value().asInt())
        .isPositive();
  }

  @Test
  void theServiceFiltersEverythingButThePipelinePage() {
    String service = rows("services", filter("acme")).get(0).get("service").text();
    assertThat(Panels.all().values())
        .filteredOn(panel -> !panel.parameters().contains("service"))
        .extracting(Panel::page)
        .containsOnly("pipeline");
    assertThat(Panels.explanations().values())
        .filteredOn(explanation -> !explanation.parameters().contains("service"))
        .extracting(Explanation::metric)
        .containsOnly("events");
    // Without services in the catalog, a service is its repository.
    for (Panel panel : Panels.all().values()) {
      if (!panel.sql().contains("now64")) {
        assertThat(table(panel.name(), filter("acme", "service", service)))
            .as(panel.name())
            .isEqualTo(table(panel.name(), filter("acme", "repo", service)));
      }
    }
  }

  @Test
  void aChangeIsListedForTheServicesThatLackItHoweverOldItIs() {
    PanelFilter filter = filter("large", "service", "s1");
    Map<String, Cell> oldest = rows("not-yet-live", filter).get(0);

    assertThat(texts(oldest, "link", "not_yet_in", "not_yet_in_link", "service_last_deployed"))
        .containsExactly("change:w0", "s1", "service:s1", "2026-03-01 12:00");
    assertThat(table("not-yet-live", filter).notes()).containsExactly("Listed: 50 of 60 rows.");
    assertThat(rows("not-yet-live", filter("large", "service", "s2"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "s8, 0 of 18: too few failures to compare, 1 of 10: too few failures to compare",
    "s9, no source of failures, no source of failures"
  })
  void assistedChangesStandBesideTheOthers(String service, String human, String assisted) {
    assertThat(rows("humans-and-agents", filter("large", "service", service)))
        .extracting(row -> texts(row, "author", "changes", "in_a_failed_deployment_share_counts"))
        .containsExactly(
            List.of("Human, no AI named", "18", human),
            List.of("AI-assisted (lower bound)", "10", assisted));
  }

  @Test
  void inactivePullRequestsAreOneLineBelowTheReviewQueue() {
    String inactive = "Not listed: 60 without activity for 30 days.";
    assertThat(table("waiting-for-review", filter("large")).notes())
        .containsExactly("Listed: 50 of 55 rows.", inactive);

    ResultTable onlyInactive = table("waiting-for-review", filter("large", "service", "s2"));
    assertThat(onlyInactive.rows()).isEmpty();
    assertThat(onlyInactive.notes()).containsExactly(inactive);
  }

  @ParameterizedTest
  @CsvSource({
    "Australia/Adelaide, day, 2025-10-01, 2026-04-10",
    "Asia/Kathmandu, day, 2026-02-02, 2026-02-09",
    "America/St_Johns, week, 2026-02-04, 2026-03-20",
    "Asia/Kolkata, month, 2025-08-15, 2026-03-02",
    "America/Santiago, day, 2025-09-05, 2025-09-10",
    "UTC, day, 100min, 20min",
    "UTC, day, 50min, 20min"
  })
  void theStoredEventsAreThoseOfEachLocalPeriod(String tz, String period, String from, String to) {
    PanelFilter filter = filter("steady", "tz", tz, "period", period, "from", from, "to", to);
    String recount =
        """
        SELECT toDate(dateTrunc({period:String}, event_time, {tz:String})) AS period_start, count() AS events
        FROM v_events WHERE org = {org:String}
            AND event_time >= {from:DateTime64(3, 'UTC')} AND event_time < {to:DateTime64(3, 'UTC')}
        GROUP BY ALL ORDER BY ALL""";
    JsonNode expected = client.query(filter.bind(recount)).path("data");
    long total = expected.valueStream().mapToLong(row -> row.path("events").asLong()).sum();

    assertThat(table("events", filter).toJson().path("rows")).isNotEmpty().isEqualTo(expected);
    JsonNode ofType = rows("event-types", filter).get(0).get("events").value();
    assertThat(ofType.asLong()).isEqualTo(total);
    assertExplained("events", filter, ofType);
  }

  @Test
  void aLongRangeReadsOnlyTheEventsNearTheEndsOfItsPeriods() {
    client.execute(
        Sql.of(
            """
            INSERT INTO normalized_events (org, source, event_type, event_id, event_time, payload_time)
            SELECT 'busy', 'github', 'push', toString(number), toDateTime('2026-01-01', 'UTC') + number * 20 AS at, at
            FROM numbers(250000)"""));
    PanelFilter filter =
        filter("busy", "tz", "Asia/Kathmandu", "from", "2026-01-02", "period", "month");
    JsonNode result = client.query(filter.bind(Panels.all().get("events").sql()));

    assertThat(result.at("/data/0/events").asLong()).isEqualTo(30 * 4_320);
    assertThat(result.at("/statistics/rows_read").asLong()).isBetween(1L, 60_000L);
  }

  @Test
  void anExplanationHasTheReasonOfEachExcludedRowAsAValue() {
    JsonNode rows =
        reader
            .explain(Panels.explanations().get("deployment-frequency"), filter("acme"), "", 10)
            .table()
            .toJson()
            .path("rows");

    assertThat(rows)
        .filteredOn(row -> !row.path("counted").asBoolean())
        .isNotEmpty()
        .allMatch(row -> !row.path("note").asText().isEmpty());
  }

  @Test
  void onlyAPeriodThatHasNotEndedIsRunning() {
    assertThat(table("deployments", filter("acme")).running()).isFalse();
    assertThat(table("deployments", filter("acme", "to", "2099-01-01", "period", "year")).running())
        .isTrue();
  }

  @Test
  void theFilterNamesARepositoryOnceWhateverItsClonesAndFormerNames() {
    client.execute(
        Sql.of(
            """
        INSERT INTO repositories (org, source, repo_id, name, version)
        SELECT 'renamed', * FROM values(('github', 1, 'acme/Shop', 1), ('github', 1, 'acme/store', 2),
            ('git', 90, 'acme/shop', 3), ('git', 91, 'acme/store', 4),
            ('git', 92, 'acme/lib', 5), ('git', 93, 'acme/lib', 6))
        """));

    assertThat(new NameLookup(client).repositories("renamed"))
        .isEqualTo(Map.of("acme/store", 1L, "acme/lib", 92L));
  }

  private static void assertExplained(String explains, PanelFilter filter, JsonNode value) {
    String[] parts = (explains + ":").split(":", -1);
    Explanation explanation = Panels.explanations().get(parts[0]);
    Sql query = filter.bind(explanation.totalSql()).bind("series", parts[1]);
    double total = client.query(query).at("/data/0/total").asDouble();
    assertThat(value.asDouble()).as(explains).isEqualTo(total);
  }

  /**
   * Returns a filter for the last four weeks of the data. The pairs of names and values override
   * its parameters.
   */
  static PanelFilter filter(String org, String... pairs) {
    Map<String, String> input =
        new HashMap<>(Map.of("org", org, "from", "2026-02-02", "to", "2026-03-02"));
    for (int i = 0; i < pairs.length; i += 2) {
      input.put(pairs[i], pairs[i + 1]);
    }
    return PanelFilter.parse(input, new NameLookup(client), END);
  }

  private static ResultTable table(String panel, PanelFilter filter) {
    return reader.panel(Panels.all().get(panel), filter);
  }

  private static List<Map<String, Cell>> rows(String panel, PanelFilter filter) {
    ResultTable table = table(panel, filter);
    return table.rows().stream()
        .map(
            row -> {
              Map<String, Cell> cells = new HashMap<>();
              table.columns().forEach(column -> cells.put(column.name(), row.get(cells.size())));
              return cells;
            })
        .toList();
  }

  private static List<String> texts(Map<String, Cell> row, String... columns) {
    return Stream.of(columns).map(column -> row.get(column).text()).toList();
  }
}
