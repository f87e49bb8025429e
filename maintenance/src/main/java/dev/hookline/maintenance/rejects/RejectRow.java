package dev.hookline.maintenance.rejects;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.RejectReason;
import java.time.Instant;

/**
 * A row of {@code v_rejected_events}, without its payload. A field is empty if its header in the
 * Kafka record was unreadable.
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record RejectRow(
    int kafkaPartition,
    long kafkaOffset,
    String state,
    String reason,
    String detail,
    String org,
    String source,
    String eventId,
    String eventType,
    String deliveryId,
    String hookId,
    long receivedAtMillis,
    String contentHash,
    long payloadSize,
    String topicId,
    boolean payloadExpired) {

  public Instant receivedAt() {
    return Instant.ofEpochMilli(receivedAtMillis);
  }

  /**
   * Returns the id by which commands refer to the reject: {@code partition/offset}. If a log
   * truncation has removed its record, a suffix follows, as in {@code 3/17@0a1b2c3d}.
   */
  public String id() {
    return kafkaPartition + "/" + kafkaOffset + topicId.replaceFirst("[^@]*", "");
  }

  /** Returns the event's identity: {@code org:source:eventId}. */
  public String identity() {
    return org + ":" + source + ":" + eventId;
  }

  public boolean has(RejectReason candidate) {
    return reason.equals(candidate.wireName());
  }

  /** Returns the fields as JSON, as the commands print them. */
  public ObjectNode toJson() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("id", id())
        .put("state", state)
        .put("reason", reason)
        .put("detail", detail)
        .put("identity", identity())
        .put("event_type", eventType)
        .put("delivery_id", deliveryId)
        .put("hook_id", hookId)
        .put("received_at", receivedAt().toString())
        .put("content_hash", contentHash)
        .put("payload_size", payloadSize)
        .put("payload_expired", payloadExpired);
  }
}
