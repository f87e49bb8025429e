package dev.hookline.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.status.Completeness;
import dev.hookline.status.Figure;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import dev.hookline.status.WorkerProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves the pipeline's status and alerts to the web page. The status is cached for one second, and
 * rates are computed from consecutive readings. Thread-safe.
 */
final class StatusApi {

  private static final Duration MAX_AGE = Duration.ofSeconds(1);

  /** The maximum time between two readings from which a rate is still computed. */
  private static final Duration MAX_RATE_INTERVAL = Duration.ofSeconds(70);

  private final StatusReader reader;
  private final Optional<WorkerProbe> worker;
  private @Nullable Status lastStatus;
  private long lastNanos;

  StatusApi(ConsoleConfig config) {
    // The reader has its own client, so that slow panels do not make ClickHouse look down.
    reader =
        new StatusReader(
            Optional.empty(),
            config.admin(),
            Optional.empty(),
            config.flink(),
            config.clickhouse().auditor(),
            config.worker());
    worker = config.worker().map(WorkerProbe::new);
  }

  synchronized Status status() {
    if (lastStatus == null || System.nanoTime() - lastNanos > MAX_AGE.toNanos()) {
      Status status = reader.read();
      long now = System.nanoTime();
      if (lastStatus != null && now - lastNanos <= MAX_RATE_INTERVAL.toNanos()) {
        double seconds = (now - lastNanos) / 1e9;
        addRate(status, Figure.ACCEPTED, Figure.ACCEPTED_PER_SECOND, seconds);
        addRate(status, Figure.ROWS, Figure.ROWS_PER_SECOND, seconds);
      }
      lastStatus = status;
      lastNanos = now;
    }
    return lastStatus;
  }

  private void addRate(Status status, Figure counter, Figure rate, double seconds) {
    Double previous = lastStatus.figures().get(counter);
    Double current = status.figures().get(counter);
    if (previous != null && current != null && current >= previous) {
      status.set(rate, (current - previous) / seconds);
    }
  }

  /**
   * Returns the body of {@code /api/pipeline}. From the gateway's settings it exposes only the
   * refusals and whether the gateway has rejected its settings file. Error texts may quote a
   * payload, so they are included only if personal data is visible.
   *
   * @param org the organisation for which the application's progress is reported; empty for all
   */
  Map<String, Object> pipeline(String org, PeopleVisibility people) {
    Status status = status();
    Map<String, String> components = new TreeMap<>();
    status
        .components()
        .forEach((component, health) -> components.put(component.label(), health.state().label()));
    return Map.of(
        "completeness", Completeness.of(status, org),
        "staleDataWarnings", status.staleDataWarnings(org, people == PeopleVisibility.VISIBLE),
        "components", components,
        "refusals", status.gatewaySettings().path("refusals"),
        "refusalWarnings", status.refusalWarnings(),
        "settingsRejected", status.gatewaySettings().hasNonNull("rejected"),
        "problems",
            people == PeopleVisibility.VISIBLE ? status.outages() : outagesWithoutErrors(status),
        "figures", status.figuresByLabel(),
        "viewWarnings", status.viewWarnings(),
        "texts", status.textsByLabel());
  }

  private static List<String> outagesWithoutErrors(Status status) {
    return status.components().entrySet().stream()
        .filter(entry -> !entry.getValue().isUp())
        .map(
            entry ->
                "%s is %s: 'hookline status' says why"
                    .formatted(entry.getKey().label(), entry.getValue().state().label()))
        .toList();
  }

  /** Returns the body of {@code /api/alerts}. */
  Object alerts(PeopleVisibility people) {
    return worker
        .map(WorkerProbe::alerts)
        .<Object>map(alerts -> people == PeopleVisibility.VISIBLE ? alerts : withoutTexts(alerts))
        .orElse(
            Map.of("problem", "No worker is configured. Set “worker” in the console's settings."));
  }

  /**
   * Removes message texts and error details, which may contain personal data because an alert rule
   * can select any column.
   */
  private static JsonNode withoutTexts(JsonNode alerts) {
    for (JsonNode message : alerts.path("messages")) {
      ((ObjectNode) message)
          .put("text", "The text is hidden, as it may name people.")
          .remove("subject");
      message.path("history").forEach(attempt -> ((ObjectNode) attempt).put("detail", ""));
    }
    for (JsonNode rule : alerts.path("rules")) {
      if (!Set.of("running", "off").contains(rule.path("state").asText())) {
        ((ObjectNode) rule).put("detail", "The worker's log says why.");
      }
    }
    return alerts;
  }
}
