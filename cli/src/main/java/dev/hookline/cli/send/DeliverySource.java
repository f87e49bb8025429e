package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CliPlugin;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Provider;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.json.PayloadPath;
import dev.hookline.status.DemoMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates deliveries from a file or from GitHub's public examples. */
public final class DeliverySource {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration EVENT_AGE = Duration.ofMinutes(1);
  private static final String HOOK_ID = "1";

  private final Provider provider;
  private final String org;

  public DeliverySource(Provider provider, String org) {
    this.provider = provider;
    this.org = org;
  }

  /**
   * Creates a delivery whose body is the file. If {@code eventType} is null, the type is read from
   * the body, and if {@code deliveryId} is null, the id is derived from the type and the body.
   */
  OutgoingDelivery file(
      Path file, @Nullable String eventType, @Nullable String deliveryId, String secret)
      throws IOException {
    return of(Files.readAllBytes(file), eventType, deliveryId, secret);
  }

  /** Like {@link #file}, for a body that is in memory. */
  public OutgoingDelivery of(
      byte[] body, @Nullable String eventType, @Nullable String deliveryId, String secret) {
    String type = eventType == null ? eventTypeIn(body) : eventType;
    // Otherwise a reader of the id could test a guess at a value that the source hides.
    String salt = provider.description().hiddenPaths().isEmpty() ? "" : secret;
    byte[] content = ContentHash.ofEvent(salt + type, body).getBytes(UTF_8);
    return delivery(
        body, type, deliveryId == null ? UUID.nameUUIDFromBytes(content).toString() : deliveryId);
  }

  /** Creates a delivery for each example payload that a {@link CliPlugin} provides. */
  List<OutgoingDelivery> examples(List<CliPlugin> plugins, boolean keepTimes) {
    if (!provider.name().equals(GitHubProvider.NAME)) {
      throw HooklineException.error("--examples are GitHub's: use --source github");
    }
    List<GitHubExample> examples =
        plugins.stream().flatMap(plugin -> plugin.gitHubExamples().stream()).toList();
    if (examples.isEmpty()) {
      throw HooklineException.error(
          "--examples needs GitHub's example payloads, which this image does not contain; send a"
              + " file with --body, or run 'docker compose run --rm simulator send'");
    }
    return examples.stream().map(example -> example(example, keepTimes)).toList();
  }

  OutgoingDelivery example(GitHubExample example, boolean keepTimes) {
    byte[] body = example.json().getBytes(UTF_8);
    return delivery(
        keepTimes ? body : withRecentTimes(body, example.eventType()),
        example.eventType(),
        UUID.randomUUID().toString(),
        DemoMarker.GITHUB_HOOK);
  }

  private String eventTypeIn(byte[] body) {
    Optional<String> field = provider.eventTypeField();
    if (field.isEmpty()) {
      throw HooklineException.error(
          "--event is missing: the bodies of " + provider.name() + " do not name their event type");
    } else if (field.get().isEmpty()) {
      return "unknown";
    }
    try {
      JsonNode value = JSON.readTree(body);
      for (String key : PayloadPath.parse("type", field.get()).keys()) {
        value = value.path(key);
      }
      return value.asText("unknown");
    } catch (IOException e) {
      // An invalid body is sent too. The gateway's response says what is wrong.
      return "unknown";
    }
  }

  OutgoingDelivery delivery(byte[] body, String eventType, String deliveryId) {
    return delivery(body, eventType, deliveryId, HOOK_ID);
  }

  private OutgoingDelivery delivery(
      byte[] body, String eventType, String deliveryId, String hookId) {
    return new OutgoingDelivery(
        provider, org, eventType, deliveryId, hookId, ContentType.JSON.wireName(), body);
  }

  /**
   * Shifts the body's timestamps so that its event is one minute old. Returns the body unchanged if
   * it cannot be normalized.
   */
  private byte[] withRecentTimes(byte[] body, String eventType) {
    Instant wanted = Instant.now().minus(EVENT_AGE).truncatedTo(ChronoUnit.SECONDS);
    EventIdentity identity = new EventIdentity(org, provider.name(), "any");
    return EventFactory.normalize(EventFactory.record(identity, eventType, body, wanted), 0)
        .map(
            event ->
                TimestampShifter.shift(body, Duration.between(event.time().eventTime(), wanted)))
        .orElse(body);
  }
}
