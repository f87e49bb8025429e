package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the Setup page shows about an organisation's senders: which kinds of events have ever
 * arrived, and which metrics lack the events that they need. It contains no person's name.
 *
 * @param sources the sources that have events
 * @param steps how to connect each source that has no events yet; sources whose secret is already
 *     configured come first
 */
public record Setup(List<MetricState> metrics, List<SourceState> sources, List<Step> steps) {

  /**
   * Whether a group of metrics has data.
   *
   * @param advice what the group lacks, and how to supply it; empty if it has data
   */
  public record MetricState(String title, String advice) {}

  /**
   * A source from which events have arrived.
   *
   * @param note a limitation of the source; may be empty
   */
  public record SourceState(String name, String title, String note, List<KindState> kinds) {}

  /**
   * How many events of one kind, such as pushes, have arrived from a source, and when.
   *
   * @param events the number of stored events, formatted
   * @param last when the last event was received, in UTC. If that was over 30 days ago, it is
   *     approximated by the hour in which the newest event happened. Empty if no event was received
   * @param advice what to do; empty if events have arrived
   */
  public record KindState(
      String title, String neededFor, String events, String last, String advice) {}

  /**
   * How to connect a source.
   *
   * @param command one or two lines for a shell
   * @param isConfigured whether the gateway has a webhook secret for the source
   */
  public record Step(
      String title, String about, String command, boolean isConfigured, boolean feedsMetrics) {}

  // The counts come from events_by_hour, which counts each event once. The time of receipt is only
  // in the events themselves, where a skip index finds the recent ones.
  private static final String EVENTS =
      """
      WITH now64(3, 'UTC') - INTERVAL 30 DAY AS since
      SELECT source, event_type, sum(n) AS total,
             formatDateTime(max(at), '%Y-%m-%d %H:%i', 'UTC') AS last
      FROM (
        SELECT source, event_type, events AS n, least(toDateTime64(hour, 3, 'UTC'), since) AS at
        FROM events_by_hour FINAL WHERE org = {org:String}
        UNION ALL
        SELECT source, event_type, 0, max(received_at)
        FROM internal_events_unmerged WHERE org = {org:String} AND received_at >= since GROUP BY source, event_type)
      GROUP BY source, event_type ORDER BY total DESC LIMIT 500 BY source
      """;

  /** Selects one column for each {@link MetricGroup}, which is 1 if the group has data. */
  private static final String HAS_DATA =
      """
      SELECT
        EXISTS (SELECT 1 FROM v_deployments WHERE org = {org:String} AND counted) AS FREQUENCY,
        EXISTS (SELECT 1 FROM v_changes WHERE org = {org:String} AND counted) AS LEAD_TIME,
        (SELECT known FROM internal_knows_failures(org = {org:String}, repo_id = 0, service = '')) AS FAILURES,
        EXISTS (SELECT 1 FROM v_reviews WHERE org = {org:String}) AS REVIEWS,
        EXISTS (SELECT 1 FROM v_workflow_runs WHERE org = {org:String}) AS CI,
        EXISTS (SELECT 1 FROM v_issues WHERE org = {org:String}) AS ISSUES,
        EXISTS (SELECT 1 FROM v_team_memberships WHERE org = {org:String}) AS TEAMS
      """;

  /**
   * Reads which kinds of events an organisation has received, and which metrics lack data.
   *
   * @param configured the sources for which the gateway has a secret
   */
  public static Setup read(ClickHouseClient clickhouse, String org, Set<String> configured) {
    Map<String, List<JsonNode>> events =
        clickhouse
            .query(Sql.of(EVENTS).bind("org", org))
            .path("data")
            .valueStream()
            .collect(Collectors.groupingBy(row -> row.get("source").asText()));
    List<SourceGuide> sources = new ArrayList<>(SourceGuide.ALL);
    Set<String> unknownSources = new TreeSet<>(events.keySet());
    configured.stream().filter(CustomSources::isCustom).forEach(unknownSources::add);
    sources.forEach(source -> unknownSources.remove(source.name()));
    unknownSources.forEach(name -> sources.add(SourceGuide.other(name)));

    Setup setup = new Setup(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (SourceGuide source : sources) {
      if (events.containsKey(source.name())) {
        setup.sources.add(state(source, events.get(source.name()), org));
      } else {
        String command = source.command().formatted(org);
        if (source.name().equals("git") && !configured.contains("git")) {
          command = "hookline connect git " + org + "\n" + command;
        }
        setup.steps.add(
            new Step(
                source.title(),
                source.about(),
                command,
                configured.contains(source.name()),
                !source.kinds().isEmpty()));
      }
    }
    setup.steps.sort(Comparator.comparing(step -> !step.isConfigured()));
    JsonNode groups = clickhouse.query(Sql.of(HAS_DATA).bind("org", org)).at("/data/0");
    for (MetricGroup metric : MetricGroup.values()) {
      boolean hasData = groups.path(metric.name()).asBoolean();
      setup.metrics.add(new MetricState(metric.title, hasData ? "" : advice(metric, events)));
    }
    return setup;
  }

  /** Returns whether the events of a source can count for a delivery metric. */
  public static boolean feedsMetrics(String source) {
    return !CustomSources.isCustom(source) && !source.equals(StandardWebhooksProvider.NAME);
  }

  private static String advice(MetricGroup metric, Map<String, List<JsonNode>> events) {
    StringBuilder advice = new StringBuilder(metric.advice);
    for (SourceGuide source : SourceGuide.ALL) {
      List<JsonNode> rows = events.getOrDefault(source.name(), List.of());
      List<String> missing =
          source.kinds().stream()
              .filter(kind -> kind.neededFor().contains(metric) && rowsOf(kind, rows).isEmpty())
              .map(SourceGuide.Kind::title)
              .toList();
      if (!rows.isEmpty() && !missing.isEmpty()) {
        advice.append(
            " Missing from %s: %s.".formatted(source.title(), String.join(", ", missing)));
      }
    }
    return advice.toString();
  }

  private static SourceState state(SourceGuide source, List<JsonNode> rows, String org) {
    List<KindState> kinds = new ArrayList<>();
    List<JsonNode> remainingRows = new ArrayList<>(rows);
    for (SourceGuide.Kind kind : source.kinds()) {
      List<JsonNode> ownRows = rowsOf(kind, rows);
      remainingRows.removeAll(ownRows);
      String neededFor =
          kind.neededFor().stream().map(metric -> metric.title).collect(Collectors.joining(", "));
      kinds.add(state(kind.title(), neededFor, ownRows, kind.advice().replace("ORG", org)));
    }
    if (!remainingRows.isEmpty()) {
      kinds.add(state(kinds.isEmpty() ? "All events" : "Other events", "", remainingRows, ""));
    }
    return new SourceState(source.name(), source.title(), source.note(), kinds);
  }

  private static KindState state(
      String title, String neededFor, List<JsonNode> rows, String advice) {
    return new KindState(
        title,
        neededFor,
        Numbers.count(rows.stream().mapToDouble(row -> row.get("total").asDouble()).sum()),
        rows.stream().map(row -> row.get("last").asText()).max(String::compareTo).orElse(""),
        rows.isEmpty() ? advice : "");
  }

  private static List<JsonNode> rowsOf(SourceGuide.Kind kind, List<JsonNode> rows) {
    return rows.stream()
        .filter(row -> row.get("event_type").asText().matches(kind.types()))
        .toList();
  }
}
