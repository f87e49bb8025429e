package dev.hookline.schema.objects;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.Normalizer;
import dev.hookline.provider.WebhookNormalizer;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A row of {@code normalized_events}, with the objects that today's providers make of its payload.
 *
 * @param objects empty if the payload is not stored, or if its provider cannot read it
 */
public record StoredEvent(
    String org,
    String source,
    String eventType,
    Instant payloadTime,
    String eventId,
    String topicId,
    int partition,
    long offset,
    boolean hasPayload,
    Optional<List<ModelObject>> objects) {

  /** The columns that {@link #read} expects. */
  static final String COLUMNS =
      """
      org, source, event_type, payload_time, event_id, topic_id, toInt64(kafka_partition),
      kafka_offset, hook_id, delivery_id, received_at, content_hash, payload""";

  /** No object depends on the lateness. */
  private static final Normalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(1)));

  /** Returns {@code org:source:eventId}. */
  public String identity() {
    return org + ":" + source + ":" + eventId;
  }

  /** Reads one row in RowBinary, and runs its provider. */
  static StoredEvent read(DataInputStream in) throws IOException {
    String org = RowBinary.readString(in);
    String source = RowBinary.readString(in);
    String eventType = RowBinary.readString(in);
    Instant payloadTime = Instant.ofEpochMilli(RowBinary.readLong(in));
    String eventId = RowBinary.readString(in);
    String topicId = RowBinary.readString(in);
    int partition = (int) RowBinary.readLong(in);
    long offset = RowBinary.readLong(in);
    String hookId = RowBinary.readString(in);
    String deliveryId = RowBinary.readString(in);
    Instant receivedAt = Instant.ofEpochMilli(RowBinary.readLong(in));
    String contentHash = RowBinary.readString(in);
    boolean hasPayload = !in.readBoolean();
    Optional<List<ModelObject>> objects = Optional.empty();
    if (hasPayload) {
      byte[] payload = RowBinary.readBytes(in);
      try {
        // The payload of a form is stored as JSON. The hash stays that of the body as received.
        WebhookRecord record =
            new WebhookRecord(
                new EventIdentity(org, source, eventId),
                hookId,
                deliveryId,
                eventType,
                ContentType.JSON,
                receivedAt,
                contentHash,
                payload);
        objects =
            NORMALIZER
                .normalize(record, partition, offset)
                .match(
                    normalized -> Optional.of(normalized.event().objects()),
                    unreadable -> Optional.empty());
      } catch (RuntimeException e) {
        // A row that was written by hand, or a provider's bug, must not stop the other events.
        objects = Optional.empty();
      }
    }
    return new StoredEvent(
        org,
        source,
        eventType,
        payloadTime,
        eventId,
        topicId,
        partition,
        offset,
        hasPayload,
        objects);
  }
}
