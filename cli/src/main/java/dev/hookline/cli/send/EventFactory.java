package dev.hookline.cli.send;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Builds Kafka records and normalized events from webhook bodies, as the gateway and the job do.
 */
public final class EventFactory {

  private static final WebhookNormalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  private EventFactory() {}

  /** Returns the record that the gateway writes for a JSON body. */
  public static WebhookRecord record(
      EventIdentity identity, String eventType, byte[] body, Instant receivedAt) {
    return new WebhookRecord(
        identity,
        "1",
        identity.eventId(),
        eventType,
        ContentType.JSON,
        receivedAt,
        ContentHash.of(body),
        body);
  }

  /** Normalizes a record at the given Kafka offset. Returns empty if its body is unreadable. */
  public static Optional<NormalizedEvent> normalize(WebhookRecord record, long offset) {
    return NORMALIZER
        .normalize(record, 0, offset)
        .match(normalized -> Optional.of(normalized.event()), unreadable -> Optional.empty());
  }
}
