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
import org.jspecify.annotations.Nullable;

/** Creates deliveries from files and from GitHub's public examples. */
final class DeliverySource {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration AGO = Duration.ofMinutes(1);
  private static final String HOOK_ID = "1";

  private final Provider provider;
  private final String org;
  private final boolean keepTimes;
  private final Clock clock;
  private final SentTimestamps sent;
  private boolean shifted;

  DeliverySource(
      Provider provider, String org, boolean keepTimes, Clock clock, SentTimestamps sent) {
    this.provider = provider;
    this.org = org;
    this.keepTimes = keepTimes;
    this.clock = clock;
    this.sent = sent;
  }

  /** Whether any body had its timestamps shifted. */
  boolean hasShiftedTimes() {
    return shifted;
  }

  /** Reads one body. A null event type is taken from the body; a null id is generated. */
  OutgoingDelivery file(Path file, @Nullable String event, @Nullable String deliveryId)
      throws IOException {
    if (Files.isDirectory(file)) {
      throw HooklineException.error(file + " is a directory: send its files by --dir " + file);
    }
    if (!Files.isRegularFile(file)) {
      throw HooklineException.error("no such file: " + file);
    }
    return delivery(Files.readAllBytes(file), event, deliveryId, file.toString());
  }

  /** Reads every {@code *.json} in a directory, sorted by name. Fails if there is none. */
  List<OutgoingDelivery> directory(Path directory, @Nullable String event) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw HooklineException.error("no such directory: " + directory);
    }
    List<OutgoingDelivery> deliveries = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".json")).sorted().toList()) {
        deliveries.add(file(file, event, null));
      }
    }
    if (deliveries.isEmpty()) {
      throw HooklineException.error("no *.json in " + directory);
    }
    return deliveries;
  }

  /** Reads GitHub's public examples, and downloads them with npm if they are not cached. */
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

  private OutgoingDelivery delivery(
      byte[] body, @Nullable String event, @Nullable String deliveryId, String name)
      throws IOException {
    JsonNode payload = object(body);
    Optional<String> field = provider.eventTypeField();
    if (event == null && field.isEmpty()) {
      throw HooklineException.error(
          "--event is missing: "
              + provider.name()
              + " has no event type in the body, so "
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
      Instant eventTime = clock.instant().minus(AGO).truncatedTo(ChronoUnit.SECONDS);
      if (deliveryId != null) {
        eventTime = sent.of(new EventIdentity(org, provider.name(), id), eventTime);
      }
      sentBody = shifted(body, type, payload, eventTime);
      shifted |= sentBody != body;
    }
    return new OutgoingDelivery(
        provider.name(), org, type, id, HOOK_ID, ContentType.JSON.wireName(), sentBody);
  }

  /** Returns an empty object for invalid JSON: users must be able to send invalid bodies. */
  private static JsonNode object(byte[] body) {
    try {
      JsonNode read = JSON.readTree(body);
      if (read instanceof ObjectNode object) {
        return object;
      }
    } catch (IOException e) {
      // the gateway's response will say what is wrong with it
    }
    return JSON.createObjectNode();
  }

  private static byte[] shifted(byte[] body, String type, JsonNode payload, Instant eventTime)
      throws IOException {
    Instant timestamp = PayloadEventTime.of(type, payload).orElse(null);
    if (timestamp == null) {
      return body;
    }
    PayloadTimes.shift(payload, Duration.between(timestamp, eventTime));
    return JSON.writeValueAsBytes(payload);
  }
}
