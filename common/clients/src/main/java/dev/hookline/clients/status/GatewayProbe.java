package dev.hookline.clients.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/**
 * Reads the gateway's responses since its start, its settings, and its view of Kafka, Redis and the
 * outbox.
 */
final class GatewayProbe {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String RESPONSES = "hookline_gateway_responses_seconds_count{outcome=";

  private final Optional<URI> gateway;
  private final URI admin;
  private final Optional<String> expectedTopic;

  GatewayProbe(Optional<URI> gateway, URI admin, Optional<String> expectedTopic) {
    this.gateway = gateway;
    this.admin = admin;
    this.expectedTopic = expectedTopic;
  }

  void readInto(Status status) {
    Health ready = Health.ofHttp(admin, "/readyz");
    status.set(Component.ADMIN, ready);
    // Any response, such as 404, shows that the port is open.
    Health port = gateway.map(address -> Health.ofHttp(address, "/")).orElse(ready);
    status.set(Component.GATEWAY, port.responds() ? Health.UP : port);
    if (!ready.responds()) {
      return;
    }
    try {
      String metrics = Health.get(admin, "/metrics").body();
      status.set(Figure.ACCEPTED, sum(metrics, RESPONSES + "\"accepted\""));
      status.set(Figure.DUPLICATES, sum(metrics, RESPONSES + "\"duplicate\""));
      status.set(Figure.REFUSED, sum(metrics, "hookline_gateway_refusals_total{"));
      readStores(metrics, ready, status);
      readSettings(JSON.readTree(Health.get(admin, "/settings").body()), status);
    } catch (IOException e) {
      status.warnings.add("cannot read the gateway's metrics and settings: " + e.getMessage());
    }
  }

  /** Adds up the series of a metric whose name and labels start with the prefix. */
  private static long sum(String metrics, String prefix) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** Reads the health of each store. With an outbox, a gateway is ready even if Kafka is down. */
  private static void readStores(String metrics, Health ready, Status status) {
    status.set(
        Component.KAFKA,
        ready.isUp() ? Health.UP : Health.unknown("the gateway cannot publish to it"));
    String unreachable = "the gateway cannot reach it";
    gauge(metrics, "_reachable{store=\"kafka\"}", unreachable)
        .ifPresent(health -> status.set(Component.KAFKA, health));
    gauge(metrics, "_reachable{store=\"outbox\"}", unreachable)
        .ifPresent(health -> status.set(Component.OUTBOX, health));
    gauge(metrics, "\nhookline_gateway_last_claim_succeeded", unreachable + ", but nothing is lost")
        .ifPresent(health -> status.set(Component.REDIS, health));
  }

  /** Converts a gauge to up or unknown: a timeout also gives 0. Returns empty if it is absent. */
  private static Optional<Health> gauge(String metrics, String name, String problem) {
    if (metrics.contains(name + " 1")) {
      return Optional.of(Health.UP);
    }
    return metrics.contains(name + " 0") ? Optional.of(Health.unknown(problem)) : Optional.empty();
  }

  private void readSettings(JsonNode settings, Status status) {
    status.gatewaySettings = settings;
    String topic = settings.path("topic").asText();
    // An error response, such as for a wrong token, names no topic.
    if (!topic.isEmpty() && expectedTopic.isPresent() && !expectedTopic.get().equals(topic)) {
      status.addFault(
          Completeness.bad(
              "The gateway writes to another topic",
              "The gateway writes to the topic %s instead of %s, so its events may not be counted. Set the same kafka.prefix for gateway, job, worker and commands."
                  .formatted(topic, expectedTopic.get())));
    }
    if (settings.hasNonNull("rejected")) {
      status.warnings.add(
          "the gateway rejects its new settings and keeps those of %s: %s"
              .formatted(settings.path("loaded_at").asText(), settings.get("rejected").asText()));
    }
    for (JsonNode section : settings.path("needs_restart")) {
      status.warnings.add("restart the gateway to apply the change of '" + section.asText() + "'");
    }
  }
}
