package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.Panel;
import dev.hookline.panels.TimeRange;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs all panels and explanations on two months of a company. */
class PanelsOfHistoryIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Offset<Double> ROUNDING = within(1e-6);

  private static final Map<String, String> ALL =
      Map.of(
          "org",
          "acme",
          "repo_id",
          "0",
          "team",
          "",
          "service",
          "",
          "series",
          "",
          "before",
          "2025-11-11 00:00:00",
          "from",
          "2026-01-05 00:00:00",
          "to",
          "2026-03-01 00:00:00",
          "period",
          "week",
          "tz",
          "UTC");

  private static MigratedDatabase database;

  @BeforeAll
  static void insertHistory() {
    database = MigratedDatabase.empty(STACK.clickHouse());
    database
        .events()
        .addAll(
            "acme",
            new OrganisationHistory(1, Instant.parse("2026-02-26T12:00:00Z"))
                .span(Duration.ofDays(60))
                .events(2_500, 1)
                .withNoise()
                .webhooks())
        .flush();
    UnmergedFacts.update(database.writer());
  }

  @Test
  void everyPanelHasRows() {
    for (Panel panel : Panels.all().values()) {
      // These panels may be empty: nothing was rejected, audited, reconciled or tested for
      // findings, and all changes may be live.
      if (!Set.of("rejected-events", "audits", "completeness", "findings", "not-yet-live")
          .contains(panel.name())) {
        assertThat(read(panel.sql(), ALL)).as(panel.name()).isNotEmpty();
      }
    }
  }

  /** Analysts' tools use the JDBC driver, which has its own decoder for each column type. */
  @Test
  void theAnalystReadsEveryViewThroughJdbc() throws SQLException {
    EmbeddedClickHouse server = STACK.clickHouse();
    String url =
        server.httpUrl().replace("http:", "jdbc:clickhouse:") + "/" + MigratedDatabase.NAME;
    Map<String, String> arguments =
        Map.of("v_dora", "(org = 'acme')", "v_review_queue", "(at = '2026-02-20 12:00:00')");
    List<String> views =
        run("SHOW TABLES WHERE match(name, '^v_') AND NOT match(name, '_with_payloads')");
    assertThat(views).contains("v_events", "v_dora");

    try (Connection connection =
        DriverManager.getConnection(url, EmbeddedClickHouse.ANALYST, server.analystPassword())) {
      for (String view : views) {
        String query = "SELECT * FROM " + view + arguments.getOrDefault(view, "");
        int rowCount = 0;
        try (PreparedStatement statement = connection.prepareStatement(query);
            ResultSet rows = statement.executeQuery()) {
          for (; rows.next(); rowCount++) {
            for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
              rows.getObject(column);
            }
          }
        }
        assertThat(rowCount).as(view).isEqualTo(run(query).size());
      }
    }
  }

  @Test
  void theQueryInTheSqlEditorGivesTheRowsOfItsPanel() {
    for (PanelFilter filter : editorFilters()) {
      for (Panel panel : Panels.all().values()) {
        // The waits in these panels last until now, so only the first column is the same twice.
        int columns = Set.of("not-yet-live", "waiting-for-review").contains(panel.name()) ? 1 : 99;
        Function<Sql, List<List<String>>> rows =
            query ->
                read(query.text(), query.parameters()).stream()
                    .map(row -> row.stream().limit(columns).toList())
                    .toList();
        assertThat(rows.apply(Sql.of(PanelReader.editorQuery(panel, filter))))
            .as(panel.name())
            .containsExactlyInAnyOrderElementsOf(rows.apply(filter.bind(panel.sql())));
      }
    }
  }

  @Test
  void theQueryInTheSqlEditorGivesTheNumberOfItsExplanation() {
    for (PanelFilter filter : editorFilters()) {
      for (Explanation explanation : Panels.explanations().values()) {
        String series = filter.team().isEmpty() ? "" : "p90";
        Sql total = filter.bind(explanation.totalSql()).bind("series", series);
        // An age lasts until now, so both queries must run within the same second.
        await()
            .atMost(Duration.ofMinutes(1))
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .untilAsserted(
                () -> {
                  JsonNode expected = database.analyst().query(total).at("/data/0");
                  String query =
                      ExplanationResult.of(
                              explanation, filter, series, expected, MissingNode.getInstance())
                          .sql();
                  assertThat(database.analyst().query(Sql.of(query)).at("/data/0"))
                      .as(explanation.metric())
                      .containsExactly(
                          expected.get(explanation.isPercentile(series) ? series : "total"),
                          expected.get("counted_rows"));
                });
      }
    }
  }

  /**
   * Returns a filter that selects everything, and one that sets the repository, team and service.
   */
  private static List<PanelFilter> editorFilters() {
    TimeRange range =
        TimeRange.of(Instant.parse("2026-01-05T00:00:00Z"), Instant.parse("2026-03-01T00:00:00Z"));
    Map<String, String> most = filtered();
    long repoId = Long.parseLong(most.get("repo_id"));
    String service = run("SELECT min(service) FROM v_services WHERE repo_id = " + repoId).get(0);
    return List.of(
        new PanelFilter("acme", "", 0, "", "", range),
        new PanelFilter("acme", "repo", repoId, most.get("team"), service, range));
  }

  @Test
  void everyPanelTakesEveryFilter() {
    Map<String, String> filter = filtered();
    Map<String, String> wider = with(with(filter, "repo_id", "0"), "team", "");
    for (Panel panel : Panels.all().values()) {
      assertThat(read(panel.sql(), filter).size())
          .as(panel.name())
          .isLessThanOrEqualTo(read(panel.sql(), wider).size());
    }
  }

  @Test
  void anOrganisationWithoutEventsHasNoNumbers() {
    Map<String, String> nobody = with(ALL, "org", "nobody");
    for (Panel panel : Panels.all().values()) {
      List<List<String>> rows = read(panel.sql(), nobody);
      if (panel.page().equals("services") || !panel.parameters().contains("period")) {
        assertThat(rows).as(panel.name()).isEmpty();
      } else if (!panel.chart().equals(Panels.VALUE_CHART)) {
        assertThat(rows)
            .as(panel.name())
            .allSatisfy(row -> assertThat(row.subList(1, row.size())).isSubsetOf("0", "-"));
      }
    }
    for (Explanation explanation : Panels.explanations().values()) {
      assertThat(read(explanation.totalSql(), nobody))
          .containsExactly(List.of("-", "-", "-", "0", "0", "{}", "-"));
    }
  }

  @Test
  void theDoraMetricsAreTheTotalsOfTheirExplanations() {
    for (Map<String, String> filter : List.of(ALL, filtered(), with(ALL, "service", service()))) {
      List<String> values = read(Panels.all().get("dora").sql(), filter).get(0).subList(2, 7);
      List<String> metrics =
          List.of(
              "deployment-frequency",
              "lead-time",
              "change-failure-rate",
              "recovery-time",
              "rework-rate");
      for (int i = 0; i < metrics.size(); i++) {
        assertTotal(metrics.get(i), values.get(i), filter);
      }
      List<String> dora =
          read(
                  "SELECT deployments, lead_time_median_seconds, change_failure_rate,"
                      + " recovery_median_seconds, rework_rate, changes FROM v_dora(org = {org:String},"
                      + " repo_id = {repo_id:UInt64}, team = {team:String}, period = '',"
                      + " service = {service:String},"
                      + " tz = {tz:String}, `from` = {from:DateTime64(3, 'UTC')},"
                      + " `to` = {to:DateTime64(3, 'UTC')})",
                  filter)
              .get(0);
      assertThat(values).isEqualTo(dora.subList(0, 5));
      assertThat(read(Panels.explanations().get("lead-time").totalSql(), filter).get(0).get(3))
          .as("counted changes")
          .isEqualTo(dora.get(5));
    }
  }

  @Test
  void theServicesAddUpToTheOrganisation() {
    String sql =
        "SELECT deployments, changes FROM v_dora(org = 'acme', repo_id = 0, team = '', %s period = '',"
            + " tz = 'UTC', `from` = '2026-01-05 00:00:00', `to` = '2026-03-01 00:00:00')";
    List<String> ofServices =
        run("SELECT DISTINCT service FROM v_deployments WHERE counted").stream()
            .map(service -> sql.formatted("service = '" + service + "',"))
            .toList();

    assertThat(ofServices).hasSizeGreaterThan(1);
    assertThat(
            run(
                "SELECT sum(deployments), sum(changes) FROM ("
                    + String.join(" UNION ALL ", ofServices)
                    + ")"))
        .isEqualTo(run(sql.formatted("")));
  }

  @Test
  void theDoraPanelHasTheTimeBeforeAndTheFirstEvent() {
    String sql = Panels.all().get("dora").sql();
    List<List<String>> late =
        read(sql, with(with(ALL, "before", "2026-02-01 00:00:00"), "from", "2026-02-15 00:00:00"));
    List<String> early =
        read(sql, with(with(ALL, "from", "2026-02-01 00:00:00"), "to", "2026-02-15 00:00:00"))
            .get(0);

    // The last column is the day of the last deployment, which is the same in every row.
    assertThat(late.get(late.size() - 1))
        .startsWith("before")
        .containsSequence(early.subList(2, early.size() - 1));
    assertThat(run("SELECT toUnixTimestamp(toStartOfHour(min(event_time))) FROM v_events"))
        .containsExactly(early.get(11));
  }

  /** All events lie within one year, so each chart by year has a single row. */
  @Test
  void theChartsAreTheTotalsOfTheirExplanations() {
    Map<String, String> year = with(ALL, "period", "year");
    for (String name : List.of("lead-time", "time-to-first-review", "time-to-merge", "events")) {
      Panel panel = Panels.all().get(name);
      List<List<String>> rows = read(panel.sql(), year);
      assertThat(rows).as(name).hasSize(1);
      assertTotal(panel.explains().orElseThrow(), rows.get(0).get(1), year);
    }
  }

  @Test
  void eachSeriesAndBarIsTheTotalOfItsFacts() {
    Map<String, String> year = with(ALL, "period", "year");
    Map.of(
            "lead-time-parts",
            List.of("coding", "wait for the first review", "review", "deploy"),
            "deployments",
            List.of("no known failure", "failed"),
            "authors",
            List.of("humans", "assisted", "agents", "bots"))
        .forEach(
            (name, series) -> {
              List<String> row = read(Panels.all().get(name).sql(), year).get(0);
              for (int i = 0; i < series.size(); i++) {
                assertTotal(
                    Panels.all().get(name).explains().orElseThrow(),
                    row.get(i + 1),
                    with(year, "series", series.get(i)));
              }
            });
    for (List<String> bar : read(Panels.all().get("time-in-status").sql(), year)) {
      assertTotal("time-in-status", bar.get(1), with(year, "series", bar.get(0)));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          pull-requests | opened          | v_pull_requests | created_at  | author_kind <> 'bot'
          pull-requests | closed unmerged | v_pull_requests | closed_at   | author_kind <> 'bot' AND state = 'closed'
          runs          | succeeded       | v_workflow_runs | finished_at | conclusion = 'success'
          runs          | failed          | v_workflow_runs | finished_at | conclusion = 'failure'
          runs          | others          | v_workflow_runs | finished_at | conclusion NOT IN ('success', 'failure')
          """)
  void aSeriesWithoutAChartCountsItsFacts(
      String metric, String series, String view, String time, String condition) {
    String sql = "SELECT count() FROM %s WHERE %s >= '2026-01-05' AND %s";
    String count = run(sql.formatted(view, time, condition)).get(0);
    assertTotal(metric, count, with(ALL, "series", series));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          v_issues  | issue_key LIKE 'PLAN-%'     | lead_seconds IS NOT NULL
          v_issues  | url LIKE '%/old-shop/%'     | why_not IS NULL
          v_changes | repo_name = 'acme/old-shop' | why_not = 'not deployed yet'
          """)
  void theNoiseIsStoredButDoesNotCount(String view, String isNoise, String counts) {
    String sql = "SELECT count() > 0, countIf(%s) FROM %s WHERE %s";
    assertThat(read(sql.formatted(counts, view, isNoise), Map.of()))
        .containsExactly(List.of("1", "0"));
  }

  /** A direct commit is the exception, because it has a URL but no entity id. */
  @Test
  void everyCandidateIsAnObjectOfAnEvent() {
    for (Explanation explanation : Panels.explanations().values()) {
      assertThat(
              read(
                  "SELECT count() > 0, countIf(url <> '' AND url NOT LIKE '%/commit/%'"
                      + " AND entity_id NOT IN (SELECT entity_id FROM v_events)),"
                      + " countIf(counted = (why_not <> '')) FROM ("
                      + explanation.candidatesSql().replace("{limit:UInt32}", "1000")
                      + ")",
                  ALL))
          .as(explanation.metric())
          .containsExactly(List.of("1", "0", "0"));
    }
  }

  /** Runs a query as the analyst, and returns the columns of its rows, with "-" for NULL. */
  private static List<List<String>> read(String sql, Map<String, String> parameters) {
    return database
        .analyst()
        .text(Sql.of(sql).bindAll(parameters), "TSV")
        .lines()
        .map(line -> List.of(line.replace("\\N", "-").split("\t", -1)))
        .toList();
  }

  private static List<String> run(String sql) {
    return database.writer().text(sql, "TSV").lines().toList();
  }

  private static void assertTotal(String metric, String value, Map<String, String> filter) {
    String total = read(Panels.explanations().get(metric).totalSql(), filter).get(0).get(0);
    if (value.equals("-") || total.equals("-")) {
      assertThat(value).as(metric).isIn("0", total);
    } else {
      assertThat(Double.parseDouble(value))
          .as(metric)
          .isCloseTo(Double.parseDouble(total), ROUNDING);
    }
  }

  /** The service with the most deployments. */
  private static String service() {
    return run("SELECT service FROM v_deployments WHERE counted GROUP BY service ORDER BY count() DESC, service")
        .get(0);
  }

  /**
   * Returns parameters that select the repository and the team with the most pull requests, by day
   * in India's time zone.
   */
  private static Map<String, String> filtered() {
    List<String> most =
        read(
                "SELECT toString(repo_id), team FROM v_pull_requests ARRAY JOIN teams AS team"
                    + " WHERE counted GROUP BY repo_id, team ORDER BY count() DESC LIMIT 1",
                Map.of())
            .get(0);
    Map<String, String> filter = with(ALL, "repo_id", most.get(0));
    filter.putAll(Map.of("team", most.get(1), "period", "day", "tz", "Asia/Kolkata"));
    return filter;
  }

  private static Map<String, String> with(Map<String, String> filter, String name, String value) {
    Map<String, String> changed = new HashMap<>(filter);
    changed.put(name, value);
    return changed;
  }
}
