package dev.hookline.bench.rows;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import java.time.Duration;
import java.time.Instant;

/** Normalizes bodies as the job does. */
public final class EventFactory {

  private static final WebhookNormalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  private EventFactory() {}

  /** Returns the event of a body, which must be readable. */
  public static NormalizedEvent normalize(
      EventIdentity identity, String eventType, byte[] body, Instant receivedAt, long offset) {
    WebhookRecord record =
        new WebhookRecord(
            identity,
            "1",
            identity.eventId(),
            eventType,
            ContentType.JSON,
            receivedAt,
            ContentHash.of(body),
            body);
    return NORMALIZER
        .normalize(record, 0, offset)
        .match(
            Normalized::event,
            unreadable -> {
              throw new IllegalStateException(eventType + ": " + unreadable);
            });
  }
}
