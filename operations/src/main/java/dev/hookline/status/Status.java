package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.application.ApplicationProgress;
import dev.hookline.clients.Numbers;
import dev.hookline.status.Observation.ComponentHealth;
import dev.hookline.status.Observation.GatewaySettings;
import dev.hookline.status.Observation.JobState;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Progress;
import dev.hookline.status.Observation.RefusalWarning;
import dev.hookline.status.Observation.ViewWarning;
import dev.hookline.status.Observation.WorkerTasks;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of an installation at one moment. Immutable; {@link StatusReader} reads it. */
public final class Status {

  private static final JsonNode MISSING = MissingNode.getInstance();

  private final List<Observation> observations;
  private final Map<Component, Health> components = new EnumMap<>(Component.class);
  private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);

  Status(List<? extends Observation> observations) {
    this.observations = List.copyOf(observations);
    all(ComponentHealth.class).forEach(found -> components.put(found.component(), found.health()));
    all(Measurement.class).forEach(found -> figures.put(found.figure(), found.value()));
  }

  /** Returns a copy of this status with the given observations appended. */
  public Status with(List<? extends Observation> more) {
    return new Status(Stream.concat(observations.stream(), more.stream()).toList());
  }

  <T extends Observation> Stream<T> all(Class<T> kind) {
    return observations.stream().filter(kind::isInstance).map(kind::cast);
  }

  <T extends Observation> Optional<T> last(Class<T> kind) {
    return all(kind).reduce((earlier, later) -> later);
  }

  /** Returns each component's health. A component is missing if nothing is known about it. */
  public Map<Component, Health> components() {
    return Collections.unmodifiableMap(components);
  }

  /**
   * Returns the measured values, such as the lag. A {@link Figure} is absent if its component did
   * not report it.
   */
  public Map<Figure, Double> figures() {
    return Collections.unmodifiableMap(figures);
  }

  /**
   * Returns the measured values of the pipeline and of the application (such as the delivery
   * metrics), sorted by name.
   */
  public Map<String, Double> figuresByLabel() {
    Map<String, Double> all = new TreeMap<>();
    all.putAll(application().figures());
    figures.forEach((figure, value) -> all.put(figure.label(), value));
    return all;
  }

  /** Returns {@link #figuresByLabel} with the values formatted for display. */
  public Map<String, String> textsByLabel() {
    Map<String, String> texts = new TreeMap<>();
    figuresByLabel().forEach((label, value) -> texts.put(label, format(label, value)));
    return texts;
  }

  /** Formats the value of a figure, which must be present, according to its unit. */
  public String text(Figure figure) {
    return format(figure.label(), figures.get(figure));
  }

  /** Formats a value according to the unit at the end of its label, such as {@code _seconds}. */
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
    return last(JobState.class).map(JobState::name).orElse("unknown");
  }

  /**
   * Returns the resource id of the TaskManager whose insert ClickHouse keeps rejecting, or an empty
   * string.
   */
  public String blockedTaskManager() {
    return last(JobState.class).map(JobState::blockedTaskManager).orElse("");
  }

  /**
   * Returns how far the application, such as the delivery metrics, has processed the rows that the
   * job has written.
   */
  public ApplicationProgress application() {
    return last(Progress.class).map(Progress::progress).orElse(ApplicationProgress.NONE);
  }

  /**
   * Returns the JSON of one gateway's {@code /settings} endpoint, but with the refusal counts of
   * all gateways. Returns Jackson's {@code MissingNode} if no gateway has responded.
   */
  public JsonNode gatewaySettings() {
    return last(GatewaySettings.class).map(GatewaySettings::json).orElse(MISSING).deepCopy();
  }

  /**
   * Returns the worker's tasks as a JSON array, each with {@code name}, {@code state} and {@code
   * detail}. Returns Jackson's {@code MissingNode} if the worker has not reported them.
   */
  public JsonNode workerTasks() {
    return last(WorkerTasks.class).map(WorkerTasks::json).orElse(MISSING).deepCopy();
  }

  /**
   * Returns one line for each source that used to deliver events and whose deliveries the gateway
   * now refuses with 401.
   */
  public List<String> refusalWarnings() {
    return all(RefusalWarning.class).map(RefusalWarning::text).toList();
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

  /**
   * Returns one line for each materialized view that may count rows twice or miss them. The lines
   * quote no payload.
   */
  public List<String> viewWarnings() {
    return all(ViewWarning.class).map(ViewWarning::text).toList();
  }

  /**
   * Returns one line for each problem that needs an operator, starting with the {@link #outages}.
   * If data is missing or wrong, one of the lines says why.
   */
  public List<String> problems() {
    List<String> problems = new ArrayList<>(outages());
    all(Observation.Listed.class).forEach(listed -> problems.add(listed.text()));
    problems.addAll(viewWarnings());
    Completeness data = Completeness.of(this);
    if (data.level() == Completeness.Level.BAD
        && problems.stream().noneMatch(line -> line.contains(data.reason()))) {
      problems.add(data.title() + ". " + data.reason());
    }
    return problems;
  }

  /**
   * Returns whether every known component is up, and no data is known to be missing or wrong. Redis
   * is ignored, because it is only an optimization. Data that merely lags is still healthy.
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

  boolean responds(Component component) {
    return components.containsKey(component) && components.get(component).responds();
  }

  boolean isUnknown(Component component) {
    return components.containsKey(component)
        && components.get(component).state() == Health.State.UNKNOWN;
  }

  /** Returns the components and figures in Prometheus's text format. */
  public String metrics() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    components.forEach(
        (component, health) ->
            Gauge.builder("hookline.pipeline.up", () -> health.isUp() ? 1 : 0)
                .tag("component", component.label())
                .register(registry));
    figuresByLabel()
        .forEach(
            (label, value) ->
                Gauge.builder("hookline.pipeline." + label, () -> value).register(registry));
    return registry.scrape();
  }
}
