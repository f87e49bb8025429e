package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.progress.ApplicationProgress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of an installation at one moment. {@link StatusReader} fills it. */
public final class Status {

  private final Map<Component, Health> components = new EnumMap<>(Component.class);
  private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
  final List<String> warnings = new ArrayList<>();
  final List<Completeness> faults = new ArrayList<>();
  final List<Completeness> concerns = new ArrayList<>();
  final List<String> refusalWarnings = new ArrayList<>();
  ApplicationProgress.Snapshot application = ApplicationProgress.Snapshot.NONE;
  Map<String, Double> applicationFigures = Map.of();
  final List<String> viewWarnings = new ArrayList<>();
  Optional<String> delay = Optional.empty();
  Optional<String> unknownDelay = Optional.empty();
  Instant completeUntil = Instant.EPOCH;
  boolean clickHouseLostFiles;
  boolean typedTablesTaskHasProblem;
  String jobState = "unknown";
  String blockedTaskManager = "";
  JsonNode gatewaySettings = MissingNode.getInstance();
  JsonNode workerTasks = MissingNode.getInstance();

  Status() {}

  void set(Component component, Health health) {
    components.put(component, health);
  }

  void set(Figure figure, long count) {
    figures.put(figure, (double) count);
  }

  void set(Figure figure, boolean isTrue) {
    set(figure, isTrue ? 1 : 0);
  }

  void set(Figure figure, Duration duration) {
    figures.put(figure, Math.max(0, duration.toMillis()) / 1000.0);
  }

  /** Adds a reason why events are missing although every component may be up. */
  void addFault(Completeness fault) {
    faults.add(fault);
    warnings.add(fault.reason());
  }

  /**
   * Adds a reason why the status is not good. It ranks below missing data and outages, and above
   * the earlier concerns of its level.
   */
  void addConcern(Completeness concern) {
    concerns.add(0, concern);
    warnings.add(concern.reason());
  }

  /** Adds a problem that no component can report. */
  public void addWarning(String warning) {
    warnings.add(warning);
  }

  /** Returns each component's health. A component is missing if nothing is known about it. */
  public Map<Component, Health> components() {
    return components;
  }

  /** Returns the figures. A figure is missing if its component did not report it. */
  public Map<Figure, Double> figures() {
    return figures;
  }

  /** Returns the figures of the pipeline and of the application, sorted by label. */
  public Map<String, Double> figuresByLabel() {
    Map<String, Double> all = new TreeMap<>(applicationFigures);
    figures.forEach((figure, value) -> all.put(figure.label(), value));
    return all;
  }

  /** Returns the same figures, formatted for display. */
  public Map<String, String> textsByLabel() {
    Map<String, String> texts = new TreeMap<>();
    figuresByLabel().forEach((label, value) -> texts.put(label, format(label, value)));
    return texts;
  }

  /** Formats a figure for display. */
  public String text(Figure figure) {
    return format(figure.label(), figures.get(figure));
  }

  /** A label ends with its unit, as the name of a Prometheus metric does. */
  private static String format(String label, double value) {
    if (label.endsWith("_timestamp_seconds")) {
      return Instant.ofEpochSecond((long) value).truncatedTo(ChronoUnit.MINUTES).toString();
    }
    return label.endsWith("_seconds") ? Numbers.duration(value) : Numbers.count(value);
  }

  /**
   * Returns Flink's name for the state of the job, {@code BLOCKED} if ClickHouse keeps rejecting a
   * block, or {@code unknown}.
   */
  public String jobState() {
    return jobState;
  }

  /** Returns the resource id of the TaskManager that cannot write a block, or an empty string. */
  public String blockedTaskManager() {
    return blockedTaskManager;
  }

  /** Returns how far the application has processed what the job wrote. */
  public ApplicationProgress.Snapshot application() {
    return application;
  }

  /** Returns one gateway's {@code /settings} with the refusals of all, or a missing node. */
  public JsonNode gatewaySettings() {
    return gatewaySettings;
  }

  /**
   * Returns the worker's tasks with {@code name}, {@code state} and {@code detail}, or a missing
   * node.
   */
  public JsonNode workerTasks() {
    return workerTasks;
  }

  /** Returns whether the worker reports a failure or a backlog in filling the typed tables. */
  public boolean hasIncompleteTypedTables() {
    // While ClickHouse is down, the task fails even if there is no typed table.
    return isUp(Component.CLICKHOUSE) && typedTablesTaskHasProblem;
  }

  /** Returns one line for each source that worked and now gets only 401. */
  public List<String> refusalWarnings() {
    return refusalWarnings;
  }

  /** Returns one line for each component that is not up. */
  public List<String> outages() {
    List<String> problems = new ArrayList<>();
    components.forEach(
        (component, health) -> {
          if (!health.isUp()) {
            problems.add(
                component.label() + " is " + health.state().label() + ": " + health.problem());
          }
        });
    return problems;
  }

  /** Returns one line for each inexact view and each failed derived table. It quotes no payload. */
  public List<String> viewWarnings() {
    return viewWarnings;
  }

  /**
   * Returns the outages, and one line for whatever else needs an operator. If the data is missing
   * or wrong, one of the lines says why.
   */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    Stream.of(outages(), warnings, viewWarnings).forEach(problems::addAll);
    Completeness data = Completeness.of(this);
    if (data.level() == Completeness.Level.BAD
        && problems.stream().noneMatch(line -> line.contains(data.reason()))) {
      problems.add(data.title() + ". " + data.reason());
    }
    return problems;
  }

  /**
   * Returns whether every known component is up, and no data is known to be missing or wrong. Redis
   * only saves work, so it does not count. Data that only lags does not count either.
   */
  public boolean isHealthy() {
    return components.keySet().stream()
            .allMatch(component -> component == Component.REDIS || isUp(component))
        && Completeness.of(this).level() != Completeness.Level.BAD;
  }

  /** Returns whether the component is known to be up. */
  public boolean isUp(Component component) {
    return components.containsKey(component) && components.get(component).isUp();
  }

  boolean isUnknown(Component component) {
    return components.containsKey(component)
        && components.get(component).state() == Health.State.UNKNOWN;
  }

  /** Returns the components and figures in Prometheus's text format. */
  public String metrics() {
    StringBuilder lines = new StringBuilder();
    components.forEach(
        (component, health) ->
            lines.append(
                "hookline_pipeline_up{component=\"%s\"} %s\n"
                    .formatted(component.label(), health.isUp() ? 1 : 0)));
    figuresByLabel()
        .forEach(
            (label, value) -> lines.append("hookline_pipeline_%s %s\n".formatted(label, value)));
    return lines.toString();
  }
}
