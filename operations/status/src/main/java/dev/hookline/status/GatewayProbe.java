package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports the gateways' responses since their start, their settings, and their view of Kafka, Redis
 * and the outbox. The components show whether any gateway is ready, and each other gateway that is
 * not ready is a concern of its own.
 */
final class GatewayProbe {

  private static final String RESPONSES = "hookline_gateway_responses_seconds_count{outcome=";

  private final Optional<URI> port;
  private final List<GatewayReading> gateways;
  private final Optional<String> expectedTopic;

  /**
   * Creates a probe.
   *
   * @param port the port for webhooks; if empty, only the admin ports count
   * @param gateways at least one
   */
  GatewayProbe(Optional<URI> port, List<GatewayReading> gateways, Optional<String> expectedTopic) {
    this.port = port;
    this.gateways = gateways;
    this.expectedTopic = expectedTopic;
  }

  void readInto(Status status) {
    Health best =
        gateways.stream()
            .map(GatewayReading::ready)
            .min(Comparator.comparing(Health::state))
            .orElseThrow();
    status.set(Component.ADMIN, best);
    // Any response, such as 404, shows that the port is open.
    Health open = port.map(address -> Health.ofHttp(address, "/")).orElse(best);
    status.set(Component.GATEWAY, open.responds() ? Health.UP : open);
    for (GatewayReading gateway : gateways) {
      if (best.isUp() && !gateway.ready().isUp()) {
        status.addConcern(notReady(gateway));
      } else if (!gateway.metrics().isEmpty()) {
        readStores(gateway, status);
      }
      readCounts(gateway, status);
      readSettings(gateway, status);
      readFailures(gateway, status);
    }
    mergeSettings().ifPresent(settings -> status.gatewaySettings = settings);
  }

  private String name(GatewayReading gateway) {
    return gateways.size() == 1 ? "the gateway" : "the gateway at " + gateway.address();
  }

  /**
   * Each listed URL needs a ready gateway. A further address of its host name is only a warning,
   * because addresses come and go during a rolling update.
   */
  private Completeness notReady(GatewayReading gateway) {
    String title = "A gateway is not receiving";
    String reason =
        "The gateway at %s is %s: %s. Deliveries that are sent to it fail, so check it and the load balancer."
            .formatted(
                gateway.address(), gateway.ready().state().label(), gateway.ready().problem());
    boolean hasReadyPeer =
        gateways.stream()
            .anyMatch(peer -> peer.listed().equals(gateway.listed()) && peer.ready().isUp());
    return hasReadyPeer ? Completeness.warning(title, reason) : Completeness.bad(title, reason);
  }

  private static void readCounts(GatewayReading gateway, Status status) {
    if (!gateway.metrics().isEmpty()) {
      add(status, Figure.ACCEPTED, gateway.sum(RESPONSES + "\"accepted\""));
      add(status, Figure.DUPLICATES, gateway.sum(RESPONSES + "\"duplicate\""));
      add(status, Figure.REFUSED, gateway.sum("hookline_gateway_refusals_total{"));
    }
  }

  private static void add(Status status, Figure figure, long count) {
    status.figures().merge(figure, (double) count, Double::sum);
  }

  /** Reads the health of each store. With an outbox, a gateway is ready even if Kafka is down. */
  private void readStores(GatewayReading gateway, Status status) {
    String unreachable = name(gateway) + " cannot reach it";
    Health byReadiness =
        gateway.ready().isUp()
            ? Health.UP
            : Health.unknown(name(gateway) + " cannot publish to it");
    keepWorst(
        status,
        Component.KAFKA,
        gateway.gauge("_reachable{store=\"kafka\"}", unreachable).orElse(byReadiness));
    gateway
        .gauge("_reachable{store=\"outbox\"}", unreachable)
        .ifPresent(health -> keepWorst(status, Component.OUTBOX, health));
    gateway
        .gauge("\nhookline_gateway_last_claim_succeeded", unreachable + ", but nothing is lost")
        .ifPresent(health -> keepWorst(status, Component.REDIS, health));
  }

  private static void keepWorst(Status status, Component store, Health health) {
    status.components().merge(store, health, (earlier, next) -> earlier.isUp() ? next : earlier);
  }

  /** A gateway stays ready during these failures, because all gateways may have them at once. */
  private void readFailures(GatewayReading gateway, Status status) {
    JsonNode failing = gateway.settings().path("failing");
    if (failing.isObject()) {
      status.addConcern(
          Completeness.bad(
              "Deliveries are refused",
              "In the last minute, %s has answered %d of %d signed deliveries with 503. GitHub does not retry: redeliver them within 3 days. The last error: %s"
                  .formatted(
                      name(gateway),
                      failing.path("failed").asLong(),
                      failing.path("deliveries").asLong(),
                      failing.path("cause").asText())));
    }
    if (gateway.settings().hasNonNull("clock_error")) {
      status.addConcern(
          Completeness.bad(
              "A clock is wrong",
              "A broker refuses the events of %s because their clocks differ. Synchronize all hosts with NTP. The error: %s"
                  .formatted(name(gateway), gateway.settings().get("clock_error").asText())));
    }
  }

  private void readSettings(GatewayReading gateway, Status status) {
    String name = name(gateway);
    if (gateway.error().isPresent()) {
      status.addConcern(
          Completeness.warning(
              "Status unknown",
              "It is unknown whether %s refuses deliveries, because its metrics and settings cannot be read: %s."
                  .formatted(name, gateway.error().get())));
    }
    JsonNode settings = gateway.settings();
    String topic = settings.path("topic").asText();
    // An error response, such as for a wrong token, names no topic.
    if (!topic.isEmpty() && expectedTopic.isPresent() && !expectedTopic.get().equals(topic)) {
      status.addFault(
          Completeness.bad(
              "The gateway writes to another topic",
              "The gateway at %s writes to the topic %s instead of %s, so its events may not be counted. Set the same kafka.prefix for gateway, job, worker and commands."
                  .formatted(gateway.address(), topic, expectedTopic.get())));
    }
    if (settings.hasNonNull("rejected")) {
      status.warnings.add(
          "%s rejects its new settings and keeps those of %s: %s"
              .formatted(
                  name, settings.path("loaded_at").asText(), settings.get("rejected").asText()));
    }
    for (JsonNode offer : settings.path("offered_secrets")) {
      status.warnings.add(
          "%s/%s was offered the secret %s at %s. Anybody could have sent it, so first enter it at the sender. If the sender accepts it, store it with 'hookline connect … --secret'"
              .formatted(
                  offer.path("org").asText(),
                  offer.path("source").asText(),
                  offer.path("value").asText(),
                  offer.path("received_at").asText()));
    }
    for (JsonNode section : settings.path("needs_restart")) {
      status.warnings.add(
          "restart %s to apply the change of '%s'".formatted(name, section.asText()));
    }
  }

  /**
   * Returns the settings of one gateway, preferably of one that rejects its file, with the refusals
   * of all.
   */
  private Optional<JsonNode> mergeSettings() {
    List<JsonNode> all =
        gateways.stream().map(GatewayReading::settings).filter(JsonNode::isObject).toList();
    Map<List<JsonNode>, ObjectNode> refusals = new LinkedHashMap<>();
    for (JsonNode settings : all) {
      for (JsonNode entry : settings.path("refusals")) {
        List<JsonNode> key = List.of(entry.path("org"), entry.path("source"), entry.path("reason"));
        refusals.merge(key, entry.deepCopy(), GatewayProbe::addRefusals);
      }
    }
    Optional<JsonNode> shown =
        all.stream().max(Comparator.comparing(settings -> settings.hasNonNull("rejected")));
    return shown.map(
        settings -> {
          ObjectNode merged = settings.deepCopy();
          refusals.values().forEach(merged.putArray("refusals")::add);
          return merged;
        });
  }

  private static ObjectNode addRefusals(ObjectNode total, ObjectNode entry) {
    for (String count : List.of("count", "consecutive_401s")) {
      total.put(count, total.path(count).asLong() + entry.path(count).asLong());
    }
    Instant last = Instant.parse(entry.path("last").asText());
    return last.isAfter(Instant.parse(total.path("last").asText()))
        ? total.put("last", last.toString())
        : total;
  }
}
