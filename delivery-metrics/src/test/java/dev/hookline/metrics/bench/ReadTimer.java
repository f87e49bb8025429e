package dev.hookline.metrics.bench;

import static dev.hookline.bench.WebhookSender.ORG;
import static dev.hookline.metrics.bench.GeneratedHistory.END;
import static dev.hookline.metrics.bench.GeneratedHistory.SPAN;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.Report;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.TimeRange;
import dev.hookline.reports.search.Search;
import dev.hookline.reports.trace.TracePage;
import dev.hookline.reports.trace.TraceReader;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Measures the response times of the search, the list of latest events, and the pages of single
 * objects.
 */
final class ReadTimer {
  private static final int RUNS = 5;
  private static final int LOOKUP_GOAL_MILLIS = 150;
  private static final int EVENTS_GOAL_MILLIS = 300;
  private static final ZoneId UTC = ZoneId.of("UTC");

  private static final String LATEST_LIVE_CHANGE =
      """
      SELECT issue_keys, repo_name, number, sha, title FROM v_changes
      WHERE is_live AND number > 0 AND notEmpty(issue_keys) AND sha <> ''
      ORDER BY merged_at DESC, change_key LIMIT 1""";

  private static final Sql BASELINE = Sql.of("SELECT avg(lead_seconds) FROM v_changes");

  private static final String DELIVERY_ID =
      "SELECT argMin(delivery_id, received_at) FROM internal_events_unmerged WHERE source = 'github'";

  // Each of these selects the object whose page needs the most queries.
  private static final String CHANGE_KEY =
      """
      SELECT change_key FROM v_changes
      ORDER BY (notEmpty(issue_keys), failed, is_live, review_seconds) DESC LIMIT 1""";
  private static final String DEPLOYMENT_KEY =
      "SELECT deployment_key FROM v_deployments ORDER BY (incidents, changes) DESC LIMIT 1";
  private static final String INCIDENT_KEY =
      "SELECT incident_key FROM v_incidents ORDER BY (counted, opened_at) DESC LIMIT 1";

  private final ClickHouseClient analyst;
  private final Report report;

  ReadTimer(ClickHouseClient analyst, Report report) {
    this.analyst = analyst;
    this.report = report;
  }

  void measure() {
    report.add(
        "baseline: one scan of v_changes, median ms", medianMillis(() -> analyst.query(BASELINE)));
    measureSearches();
    measureSearch("a delivery", analyst.strings(Sql.of(DELIVERY_ID)).get(0), EVENTS_GOAL_MILLIS);
    TimeRange all = TimeRange.of(END.minus(SPAN), END);
    EventLog log = new EventLog(analyst, ORG);
    measureRead(
        "latest events",
        EVENTS_GOAL_MILLIS,
        () -> log.latest(all, "", "", PeopleVisibility.HIDDEN));
    TraceReader pages = new TraceReader(analyst, ORG, PeopleVisibility.VISIBLE, UTC, Instant.now());
    measurePage("change", CHANGE_KEY, pages::change);
    measurePage("deployment", DEPLOYMENT_KEY, pages::deployment);
    measurePage("incident", INCIDENT_KEY, pages::incident);
  }

  /**
   * Measures searches for a deployed pull request by issue key, number, commit and title, and a
   * search for a letter that most titles contain.
   */
  private void measureSearches() {
    JsonNode change = analyst.query(Sql.of(LATEST_LIVE_CHANGE)).at("/data/0");
    if (change.isMissingNode()) {
      throw HooklineException.error("no live pull request names an issue; raise --events");
    }
    measureSearch("an issue key", change.at("/issue_keys/0").asText());
    measureSearch("a pull request", change.get("repo_name").asText() + "#" + change.get("number"));
    measureSearch("a commit", change.get("sha").asText().substring(0, 7));
    measureSearch("a title", change.get("title").asText());
    measureSearch("a frequent letter", "e");
  }

  private void measureSearch(String kind, String text) {
    measureSearch(kind, text, LOOKUP_GOAL_MILLIS);
  }

  private void measureSearch(String kind, String text, int goalMillis) {
    measureRead(
        "search for " + kind,
        goalMillis,
        () -> {
          var result = Search.find(analyst, ORG, text, UTC, END);
          if (result.changes().isEmpty() && result.deliveries().isEmpty()) {
            throw HooklineException.error(
                "the search for '" + text + "' finds no change or delivery");
          }
        });
  }

  private void measurePage(
      String kind, String keyQuery, Function<String, Optional<TracePage>> page) {
    String key = analyst.text(Sql.of(keyQuery), "TSVRaw").strip();
    if (!key.isEmpty()) { // a small history may have no incident
      measureRead(
          "page of one " + kind,
          LOOKUP_GOAL_MILLIS,
          () -> {
            if (page.apply(key).isEmpty()) {
              throw HooklineException.error("the " + kind + " " + key + " has no page");
            }
          });
    }
  }

  private void measureRead(String name, int goalMillis, Runnable query) {
    report.atMost(name + ", median ms", medianMillis(query), goalMillis);
  }

  /** Runs a query several times, and returns the median duration in milliseconds. */
  static double medianMillis(Runnable query) {
    List<Double> seconds = new ArrayList<>();
    while (seconds.size() < RUNS) {
      long start = System.nanoTime();
      query.run();
      seconds.add(Benchmark.secondsSince(start));
    }
    return Benchmark.percentile(seconds, 50) * 1e3;
  }
}
