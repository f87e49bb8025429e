package dev.hookline.metrics.demo;

import static dev.hookline.standalone.system.RunningStack.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.Panels;
import dev.hookline.standalone.system.RunningStack;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the queries of {@code docs/queries.md} on a stack that has the demo's data. */
final class QueryPageChecks {

  private static final Pattern SQL = Pattern.compile("(?s)```sql\n(.*?)```");

  private final RunningStack stack;
  private final List<String> queries;

  QueryPageChecks(RunningStack stack) throws IOException {
    this.stack = stack;
    this.queries = queriesOf("delivery-metrics/docs/queries.md");
  }

  void theFirstSixGiveTheNumbersOfThePage() {
    assertTotal(sum(0, "merged"), "pull-requests", "merged");
    assertTotal(sum(1, "median_hours") * 3600, "time-to-first-review", "");
    assertTotal(sum(2, "done"), "issues", "resolved");
    assertTotal(sum(3, "median_hours") * 3600, "time-in-status", "In Review");
    assertTotal(sum(4, "attempts"), "runs", "");
    assertTotal(sum(4, "failed"), "runs", "failed");
    assertTotal(sum(5, "deployments"), "deployment-frequency", "");
  }

  void namesLabelsEventsAndPayloadsAreThere() {
    assertThat(column(2, "assignee_login")).anyMatch(name -> name.matches("[a-z]+"));
    assertThat(column(6, "label")).contains("bug", "enhancement");
    assertThat(sum(7, "total")).isPositive();
    assertThat(stack.succeed("query", "--payloads", "--format=TSV", queries.get(8)).out().lines())
        .isNotEmpty()
        .allMatch(line -> line.matches("[a-z]+\t\\d+"));
  }

  void thePointsOfEachResolvedIssueCountOnce() {
    String points =
        """
        SELECT sum(points) FROM hookline_own.demo_issues_current
        WHERE id IN (SELECT id FROM v_issues WHERE source = 'jira' AND category = 'done')""";
    await("the story points")
        .untilAsserted(
            () ->
                assertThat(sum(9, "points_done"))
                    .isPositive()
                    .isEqualTo((double) stack.number(points)));
    assertThat(column(9, "sprint")).allMatch(name -> name.matches("Sprint \\d+"));
  }

  void theReadmeHasOneOfTheTen() throws IOException {
    assertThat(queries).hasSize(10).containsAnyElementsOf(queriesOf("README.md"));
  }

  /** Compares a value with the total of an explanation for the page's default period. */
  private void assertTotal(double value, String metric, String series) {
    ClickHouseClient analyst = stack.installation.analyst();
    PanelFilter filter =
        PanelFilter.parse(Map.of("org", "acme"), new NameLookup(analyst), Instant.now());
    String sql = Panels.explanations().get(metric).totalSql();
    double total =
        analyst.query(filter.bind(sql).bind("series", series)).at("/data/0/total").asDouble();
    assertThat(value).as("%s %s", metric, series).isPositive().isCloseTo(total, within(1e-6));
  }

  private double sum(int query, String name) {
    return column(query, name).stream().mapToDouble(Double::parseDouble).sum();
  }

  private List<String> column(int query, String name) {
    return stack.rows("SELECT %s FROM (%s)".formatted(name, queries.get(query)));
  }

  private static List<String> queriesOf(String page) throws IOException {
    return SQL.matcher(Files.readString(Checkout.root().resolve(page)))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
