package dev.hookline.provider;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.json.Text;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A row of {@code normalized_events}, derived only from its Kafka record. It must not be modified,
 * because it is passed on without copying.
 *
 * @param identity the org, source and event_id columns
 * @param importKeys the import_keys column, with the {@link EventKey#number} of each key
 * @param objects the rows of the object tables
 */
public record NormalizedEvent(
    EventIdentity identity,
    Receipt receipt,
    Subject subject,
    EventTime time,
    Credit credit,
    Payload payload,
    List<Long> importKeys,
    List<ModelObject> objects) {
  /**
   * The delivery's metadata, stored in the event_type, delivery_id, hook_id, received_at,
   * batch_position, content_hash, topic_id, kafka_partition and kafka_offset columns.
   *
   * @param deliveryId empty if the provider sends none
   * @param hookId empty if the provider sends none
   * @param receivedAt when the gateway received it
   * @param contentHash the body's SHA-256, as 64 hex digits
   * @param topicId Kafka's id of the topic; empty until {@link NormalizedEvent#inTopic} sets it
   * @param retriesDiffer see {@link dev.hookline.contract.WebhookRecord#retriesDiffer}; no column
   */
  public record Receipt(
      String eventType,
      String deliveryId,
      String hookId,
      Instant receivedAt,
      String contentHash,
      String topicId,
      int kafkaPartition,
      long kafkaOffset,
      boolean retriesDiffer,
      int batchPosition) {}

  /**
   * What happened, where, and who did it, stored in the action, repo_id, repo_name, actor_id,
   * actor_login, actor_kind and entity_id columns.
   *
   * @param action empty if the event type has no actions
   * @param repoId GitHub's repository id or Jira's project id; 0 if there is none
   * @param repoName owner/name or the project's key; may be empty
   * @param entityId kind and id, such as {@code pull_request:1234}; may be empty
   */
  public record Subject(
      String action, long repoId, String repoName, Actor actor, String entityId) {}

  /**
   * When the event happened, stored in the payload_time, event_time, event_time_source and late
   * columns.
   *
   * @param payloadTime the time in the payload; the epoch if there is none
   * @param eventTime the time in the payload, or else the time of receipt; whole milliseconds
   * @param late whether the event arrived after its hourly window had closed
   */
  public record EventTime(
      Instant payloadTime, Instant eventTime, EventTimeSource source, boolean late) {}

  /**
   * What the event adds to the hourly metrics and for whom, stored in the person_id, person_login
   * and contributions columns.
   *
   * @param personId the credited person; empty if the counts go only into the totals
   * @param personLogin the person's display name; empty if personId is empty
   * @param contributions the amount to add to each metric; ordered as {@link Metric}, unmodifiable
   */
  public record Credit(String personId, String personLogin, Map<Metric, Long> contributions) {
    /** The credit of an event that counts for no metric. */
    public static final Credit NOTHING = new Credit("", "", Map.of());

    /** Copies the map into a fixed order, so that the row always encodes to the same bytes. */
    public Credit {
      Map<Metric, Long> ordered = new EnumMap<>(Metric.class);
      ordered.putAll(contributions);
      contributions = Collections.unmodifiableMap(ordered);
    }

    /**
     * Attributes metric counts to an account. The counts of a bot or a deleted user go only into
     * the totals.
     */
    public static Credit to(Actor actor, Map<Metric, Long> contributions) {
      return actor.isPerson()
          ? new Credit(actor.id(), actor.login(), contributions)
          : new Credit("", "", contributions);
    }
  }

  /**
   * The body, stored in the payload and payload_size columns. The arrays are shared, not copied.
   *
   * @param body the bytes as received; null if there are more than {@link #MAX_STORED_BYTES}
   * @param json the payload column: the body's JSON as valid UTF-8, or null if the body is null. It
   *     is usually the same array as the body.
   * @param size the size of the received body, in bytes
   */
  public record Payload(byte[] body, byte[] json, ContentType contentType, long size) {
    /** The maximum size of a stored body: 1 MiB. */
    public static final int MAX_STORED_BYTES = 1024 * 1024;

    /**
     * Creates a payload. Drops the body if it is too large to store.
     *
     * @param json the body itself, or the decoded {@code payload} field of a form
     */
    public static Payload of(byte[] body, byte[] json, ContentType contentType) {
      return body.length <= MAX_STORED_BYTES
          ? new Payload(body, Text.cleanUtf8(json), contentType, body.length)
          : new Payload(null, null, contentType, body.length);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Payload that
          && Arrays.equals(body, that.body)
          && contentType == that.contentType
          && size == that.size;
    }

    @Override
    public int hashCode() {
      return Objects.hash(contentType, size);
    }

    /** Omits the body, because payloads must not be logged. */
    @Override
    public String toString() {
      return "Payload[" + contentType + ", " + size + " bytes]";
    }
  }

  public NormalizedEvent {
    importKeys = List.copyOf(importKeys);
    objects = List.copyOf(objects);
  }

  /** Returns a copy with the given Kafka topic id in its receipt. */
  public NormalizedEvent inTopic(String topicId) {
    Receipt receiptInTopic =
        new Receipt(
            receipt.eventType(),
            receipt.deliveryId(),
            receipt.hookId(),
            receipt.receivedAt(),
            receipt.contentHash(),
            topicId,
            receipt.kafkaPartition(),
            receipt.kafkaOffset(),
            receipt.retriesDiffer(),
            receipt.batchPosition());
    return new NormalizedEvent(
        identity, receiptInTopic, subject, time, credit, payload, importKeys, objects);
  }
}
