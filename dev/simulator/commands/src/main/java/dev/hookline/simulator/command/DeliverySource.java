package dev.hookline.simulator.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Provider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.simulator.traffic.EventFactory;
import dev.hookline.simulator.traffic.GitHubExample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Creates deliveries from a file or from GitHub's public examples.
 *
 * @param keepTimes false to shift the timestamps of each body, so that its event is a minute old
 */
record DeliverySource(Provider provider, String org, boolean keepTimes) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration EVENT_AGE = Duration.ofMinutes(1);
  private static final String HOOK_ID = "1";

  /** Reads one body. If the event type is null, the body must name it. */
  OutgoingDelivery file(Path file, @Nullable String eventType, String deliveryId)
      throws IOException {
    if (!Files.isRegularFile(file)) {
      throw HooklineException.error("--body must name a file; got " + file);
    }
    byte[] body = Files.readAllBytes(file);
    return delivery(body, eventType == null ? eventTypeIn(body) : eventType, deliveryId);
  }

  /** Reads GitHub's public examples, and downloads them with npm if they are not cached. */
  List<OutgoingDelivery> examples() {
    if (!provider.name().equals(GitHubProvider.NAME)) {
      throw HooklineException.error("--examples are GitHub's: use --source github");
    }
    List<OutgoingDelivery> deliveries = new ArrayList<>();
    for (GitHubExample example : GitHubExample.all()) {
      byte[] body = example.json().getBytes(UTF_8);
      deliveries.add(delivery(body, example.eventType(), UUID.randomUUID().toString()));
    }
    return deliveries;
  }

  private String eventTypeIn(byte[] body) {
    Optional<String> field = provider.eventTypeField();
    if (field.isEmpty()) {
      throw HooklineException.error(
          "--event is missing: the bodies of " + provider.name() + " do not name their event type");
    }
    try {
      return JSON.readTree(body).at("/" + field.get().replace('.', '/')).asText("unknown");
    } catch (IOException e) {
      // An invalid body is sent too. The gateway's response says what is wrong.
      return "unknown";
    }
  }

  private OutgoingDelivery delivery(byte[] body, String eventType, String deliveryId) {
    byte[] sentBody =
        keepTimes || CustomSources.isCustom(provider.name())
            ? body
            : withRecentTimes(body, eventType);
    return new OutgoingDelivery(
        provider, org, eventType, deliveryId, HOOK_ID, ContentType.JSON.wireName(), sentBody);
  }

  /** Returns the body unchanged if the job would find no event time in it. */
  private byte[] withRecentTimes(byte[] body, String eventType) {
    Instant wanted = Instant.now().minus(EVENT_AGE).truncatedTo(ChronoUnit.SECONDS);
    EventIdentity identity = new EventIdentity(org, provider.name(), "any");
    return EventFactory.normalize(EventFactory.record(identity, eventType, body, wanted), 0)
        .map(event -> PayloadTimes.shift(body, Duration.between(event.time().eventTime(), wanted)))
        .orElse(body);
  }
}
