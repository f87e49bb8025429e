package dev.hookline.bench.analytics;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of {@link AnalyticsBench}.
 *
 * @param pullRequests among the events
 * @param refreshMs median duration of a refresh, by view
 * @param panelMs median duration, by panel
 */
public record AnalyticsReport(
    Inserts inserts,
    @JsonProperty("pull_requests") long pullRequests,
    @JsonProperty("refresh_ms") Map<String, Long> refreshMs,
    @JsonProperty("panel_ms") Map<String, Double> panelMs) {

  private static final double MAX_GROWTH = 0.6;
  private static final long MAX_REFRESH_MS = 5000;
  private static final double MAX_PANEL_MS = 100;
  private static final int SLOWEST = 5;

  /**
   * The same blocks in two databases.
   *
   * @param bodyBytes of all events together
   * @param secondsWithout without the views that fill the object tables
   * @param secondsWith with them
   */
  public record Inserts(
      long events,
      long blocks,
      @JsonProperty("body_bytes") long bodyBytes,
      @JsonProperty("seconds_without_views") double secondsWithout,
      @JsonProperty("seconds_with_views") double secondsWith) {

    /** What the views add, as a share of the time without them. */
    @JsonProperty
    public double growth() {
      return secondsWith / secondsWithout - 1;
    }
  }

  /** An upper limit, and what was measured. */
  public record Goal(@JsonProperty("at_most") double atMost, double measured, boolean met) {
    Goal(double atMost, double measured) {
      this(atMost, measured, measured <= atMost);
    }
  }

  /** The goals by name. */
  @JsonProperty
  public Map<String, Goal> goals() {
    Map<String, Goal> goals = new LinkedHashMap<>();
    goals.put("insert_growth", new Goal(MAX_GROWTH, inserts.growth()));
    goals.put(
        "refresh_ms",
        new Goal(MAX_REFRESH_MS, refreshMs.values().stream().mapToLong(Long::longValue).sum()));
    goals.put("slowest_panel_ms", new Goal(MAX_PANEL_MS, slowest(panelMs).get(0).getValue()));
    return goals;
  }

  /** Whether all goals are met. */
  public boolean met() {
    return goals().values().stream().allMatch(Goal::met);
  }

  /** The report as a table, with each goal. */
  public List<String> text() {
    Map<String, Goal> goals = goals();
    List<String> text = new ArrayList<>();
    text.add("%,d events, %,d pull requests".formatted(inserts.events(), pullRequests));
    text.add(
        "%,d blocks, bodies of %,d bytes on average"
            .formatted(inserts.blocks(), inserts.bodyBytes() / inserts.events()));
    text.add("insert, events/s");
    text.add(line("without object views", inserts.events() / inserts.secondsWithout()));
    text.add(line("with object views", inserts.events() / inserts.secondsWith()));
    text.add(
        line("more time, %", inserts.growth() * 100)
            + verdict(goals.get("insert_growth"), MAX_GROWTH * 100));
    text.add("refresh, median ms");
    slowest(refreshMs).forEach(view -> text.add(line(view.getKey(), view.getValue())));
    Goal refresh = goals.get("refresh_ms");
    text.add(line("all", refresh.measured()) + verdict(refresh, MAX_REFRESH_MS));
    text.add("slowest of %d panels, median ms".formatted(panelMs.size()));
    slowest(panelMs).stream()
        .limit(SLOWEST)
        .forEach(panel -> text.add(line(panel.getKey(), panel.getValue())));
    text.add("  each panel" + verdict(goals.get("slowest_panel_ms"), MAX_PANEL_MS));
    return text;
  }

  private static String line(String name, Number value) {
    return String.format(Locale.ROOT, "  %-24s %8.0f", name, value.doubleValue());
  }

  private static String verdict(Goal goal, double limit) {
    return String.format(
        Locale.ROOT, " (goal: at most %.0f: %s)", limit, goal.met() ? "met" : "MISSED");
  }

  private static <N extends Number> List<Map.Entry<String, N>> slowest(Map<String, N> times) {
    return times.entrySet().stream()
        .sorted(Comparator.comparingDouble(time -> -time.getValue().doubleValue()))
        .toList();
  }
}
