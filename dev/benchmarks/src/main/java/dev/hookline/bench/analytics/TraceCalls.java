package dev.hookline.bench.analytics;

import static dev.hookline.bench.analytics.GeneratedHistory.ORG;

import dev.hookline.bench.BenchException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.reports.trace.TracePage;
import dev.hookline.reports.trace.TraceReader;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What the console does for the pages of a change, a deployment and an incident. */
final class TraceCalls {
  private TraceCalls() {}

  /** Returns a call for each page, on an object that needs many queries. */
  static Map<String, Runnable> of(ClickHouseClient analyst) {
    TraceReader reader =
        new TraceReader(analyst, ORG, PeopleVisibility.VISIBLE, ZoneOffset.UTC, Instant.now());
    Map<String, Runnable> calls = new LinkedHashMap<>();
    calls.put(
        "change",
        call(
            analyst,
            reader::change,
            "change_key FROM v_changes",
            "(notEmpty(issue_keys), failed, is_live, review_seconds)"));
    calls.put(
        "deployment",
        call(
            analyst,
            reader::deployment,
            "deployment_key FROM v_deployments",
            "(incidents, changes)"));
    calls.put(
        "incident",
        call(analyst, reader::incident, "incident_key FROM v_incidents", "(counted, opened_at)"));
    return calls;
  }

  private static Runnable call(
      ClickHouseClient analyst,
      Function<String, Optional<TracePage>> page,
      String keys,
      String order) {
    String sql = "SELECT %s WHERE org = '%s' ORDER BY %s DESC LIMIT 1".formatted(keys, ORG, order);
    String key = analyst.text(sql, "TSVRaw").strip();
    return () -> {
      // A small history may have no incident.
      if (page.apply(key).isEmpty() && !key.isEmpty()) {
        throw new BenchException("there is no page for the result of " + sql);
      }
    };
  }
}
