package dev.hookline.simulator.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Provider;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.simulator.examples.GitHubExamples;
import dev.hookline.simulator.traffic.PayloadEventTime;
import dev.hookline.simulator.traffic.PayloadTimes;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Makes deliveries from files and from GitHub's public examples. */
final class DeliverySource {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration AGO = Duration.ofMinutes(1);
  private static final String HOOK_ID = "1";

  private final Provider provider;
  private final String org;
  private final boolean keepTimes;
  private final Clock clock;
  private final SentTimestamps sent;
  private boolean moved;

  DeliverySource(
      Provider provider, String org, boolean keepTimes, Clock clock, SentTimestamps sent) {
    this.provider = provider;
    this.org = org;
    this.keepTimes = keepTimes;
    this.clock = clock;
    this.sent = sent;
  }

  /** Whether the times of any body that was made are others than in its file. */
  boolean hasMovedTimes() {
    return moved;
  }

  /**
   * One file.
   *
   * @param file the body
   * @param event the event type; null to take it from the body
   * @param deliveryId null for a new one
   * @return the delivery
   * @throws IOException when the file cannot be read
   */
  OutgoingDelivery file(Path file, String event, String deliveryId) throws IOException {
    if (Files.isDirectory(file)) {
      throw HooklineException.error(file + " is a folder: send its files by --dir " + file);
    }
    if (!Files.isRegularFile(file)) {
      throw HooklineException.error("no such file: " + file);
    }
    return delivery(Files.readAllBytes(file), event, deliveryId, file.toString());
  }

  /**
   * Every {@code *.json} of a folder, by name.
   *
   * @param folder the folder
   * @param event as {@link #file}
   * @return at least one delivery
   * @throws IOException when a file cannot be read
   */
  List<OutgoingDelivery> folder(Path folder, String event) throws IOException {
    if (!Files.isDirectory(folder)) {
      throw HooklineException.error("no such folder: " + folder);
    }
    List<OutgoingDelivery> deliveries = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".json")).sorted().toList()) {
        deliveries.add(file(file, event, null));
      }
    }
    if (deliveries.isEmpty()) {
      throw HooklineException.error("no *.json in " + folder);
    }
    return deliveries;
  }

  /**
   * All of GitHub's public examples, fetched by the npm client when they are not in the cache.
   *
   * @return one delivery for each
   * @throws IOException when they cannot be read
   */
  List<OutgoingDelivery> examples() throws IOException {
    if (!provider.name().equals(GitHubProvider.NAME)) {
      throw HooklineException.error("--examples are GitHub's: use --source github");
    }
    List<OutgoingDelivery> deliveries = new ArrayList<>();
    for (GitHubExamples.Example example :
        GitHubExamples.read(NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch())) {
      byte[] body = JSON.writeValueAsBytes(example.body());
      deliveries.add(delivery(body, example.eventType(), null, example.eventType()));
    }
    return deliveries;
  }

  private OutgoingDelivery delivery(byte[] body, String event, String deliveryId, String name)
      throws IOException {
    JsonNode payload = object(body);
    Optional<String> field = provider.eventTypeField();
    if (event == null && field.isEmpty()) {
      throw HooklineException.error(
          "--event is missing: "
              + provider.name()
              + " names the type in no body, and "
              + name
              + " needs one");
    }
    String type =
        event == null ? payload.at("/" + field.get().replace('.', '/')).asText("") : event;
    if (type.isEmpty()) {
      type = "unknown";
    }
    String id = deliveryId == null ? UUID.randomUUID().toString() : deliveryId;
    byte[] sentBody = body;
    if (!keepTimes) {
      Instant target = clock.instant().minus(AGO).truncatedTo(ChronoUnit.SECONDS);
      if (deliveryId != null) {
        target = sent.of(new EventIdentity(org, provider.name(), id), target);
      }
      sentBody = moved(body, type, payload, target);
      moved |= sentBody != body;
    }
    return new OutgoingDelivery(
        provider.name(), org, type, id, HOOK_ID, ContentType.JSON.wireName(), sentBody);
  }

  /** What is no JSON object is sent as it is: a sender must be able to send what is wrong. */
  private static JsonNode object(byte[] body) {
    try {
      JsonNode read = JSON.readTree(body);
      if (read instanceof ObjectNode object) {
        return object;
      }
    } catch (IOException e) {
      // the gateway's answer will say what is wrong with it
    }
    return JSON.createObjectNode();
  }

  private static byte[] moved(byte[] body, String type, JsonNode payload, Instant target)
      throws IOException {
    Instant moment = PayloadEventTime.of(type, payload).orElse(null);
    if (moment == null) {
      return body;
    }
    PayloadTimes.shift(payload, Duration.between(moment, target));
    return JSON.writeValueAsBytes(payload);
  }
}
