package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which events of an organisation have ever arrived, and which numbers lack which. It names no
 * person.
 *
 * @param sources those with events
 * @param steps how to connect each of the others, the configured ones first
 */
public record Setup(List<MetricState> metrics, List<SourceState> sources, List<Step> steps) {

  /**
   * A group of numbers.
   *
   * @param advice what it lacks; empty if it has data
   */
  public record MetricState(String title, String advice) {}

  /**
   * A source with events.
   *
   * @param note a limit to know of; may be empty
   */
  public record SourceState(String name, String title, String note, List<KindState> kinds) {}

  /**
   * A kind of events.
   *
   * @param events how many are stored, formatted
   * @param last when the last one was received, in UTC; empty if none was
   * @param advice what to do; empty if some have arrived
   */
  public record KindState(
      String title, String neededFor, String events, String last, String advice) {}

  /**
   * How to connect a source.
   *
   * @param command one or two lines for a shell
   * @param isConfigured whether the gateway has a secret for it
   */
  public record Step(String title, String about, String command, boolean isConfigured) {}

  // The first table counts each event once. Only the second knows when it was received.
  private static final String EVENTS =
      """
      SELECT source, event_type, sum(n) AS total,
             formatDateTime(max(at), '%Y-%m-%d %H:%i', 'UTC') AS last
      FROM (
        SELECT source, event_type, events AS n, toDateTime64(0, 3, 'UTC') AS at
        FROM events_by_hour FINAL WHERE org = {org:String}
        UNION ALL
        SELECT source, event_type, 0, max(received_at)
        FROM internal_events_unmerged WHERE org = {org:String} GROUP BY source, event_type)
      GROUP BY source, event_type ORDER BY total DESC LIMIT 500 BY source
      """;

  private static final String METRICS =
      Stream.of(MetricGroup.values())
          .map(MetricGroup::column)
          .collect(Collectors.joining(", ", "SELECT ", ""));

  /**
   * Reads the state of an organisation.
   *
   * @param configured the sources for which the gateway has a secret
   */
  public static Setup read(ClickHouseClient clickhouse, String org, Set<String> configured) {
    Map<String, List<JsonNode>> events =
        clickhouse
            .query(EVENTS, Map.of("org", org))
            .path("data")
            .valueStream()
            .collect(Collectors.groupingBy(row -> row.get("source").asText()));
    List<Source> all = new ArrayList<>(Source.ALL);
    Set<String> others = new TreeSet<>(events.keySet());
    all.forEach(source -> others.remove(source.name()));
    others.forEach(name -> all.add(Source.other(name)));

    Setup setup = new Setup(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (Source source : all) {
      if (events.containsKey(source.name())) {
        setup.sources.add(state(source, events.get(source.name()), org));
      } else {
        String command = source.command().formatted(org);
        if (source.name().equals("git") && !configured.contains("git")) {
          command = "hookline connect git " + org + "\n" + command;
        }
        setup.steps.add(
            new Step(source.title(), source.about(), command, configured.contains(source.name())));
      }
    }
    setup.steps.sort(Comparator.comparing(step -> !step.isConfigured()));
    JsonNode found = clickhouse.query(METRICS, Map.of("org", org)).at("/data/0");
    for (MetricGroup metric : MetricGroup.values()) {
      boolean hasData = found.path(metric.name()).asInt() > 0;
      setup.metrics.add(new MetricState(metric.title, hasData ? "" : advice(metric, events)));
    }
    return setup;
  }

  private static String advice(MetricGroup metric, Map<String, List<JsonNode>> events) {
    StringBuilder advice = new StringBuilder(metric.advice);
    for (Source source : Source.ALL) {
      List<JsonNode> rows = events.getOrDefault(source.name(), List.of());
      List<String> missing =
          source.kinds().stream()
              .filter(kind -> kind.neededFor().contains(metric) && of(kind, rows).isEmpty())
              .map(Source.Kind::title)
              .toList();
      if (!rows.isEmpty() && !missing.isEmpty()) {
        advice.append(
            " Missing from %s: %s.".formatted(source.title(), String.join(", ", missing)));
      }
    }
    return advice.toString();
  }

  private static SourceState state(Source source, List<JsonNode> rows, String org) {
    List<KindState> kinds = new ArrayList<>();
    List<JsonNode> rest = new ArrayList<>(rows);
    for (Source.Kind kind : source.kinds()) {
      List<JsonNode> own = of(kind, rows);
      rest.removeAll(own);
      String neededFor =
          kind.neededFor().stream().map(metric -> metric.title).collect(Collectors.joining(", "));
      kinds.add(state(kind.title(), neededFor, own, kind.advice().replace("ORG", org)));
    }
    if (!rest.isEmpty()) {
      kinds.add(state("Other events", "", rest, ""));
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

  private static List<JsonNode> of(Source.Kind kind, List<JsonNode> rows) {
    return rows.stream()
        .filter(row -> row.get("event_type").asText().matches(kind.types()))
        .toList();
  }
}
