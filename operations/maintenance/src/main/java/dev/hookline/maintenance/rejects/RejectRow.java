package dev.hookline.maintenance.rejects;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.RejectReason;
import java.time.Instant;

/** A row of {@code v_rejected_events}, without its payload. Unreadable headers are empty. */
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

  /** Returns when the gateway received the event. */
  public Instant receivedAt() {
    return Instant.ofEpochMilli(receivedAtMillis);
  }

  /**
   * Returns its id in commands: {@code partition/offset}. If a truncation has removed its record,
   * the suffix of its topic id follows, as in {@code 3/17@0a1b2c3d}.
   */
  public String id() {
    return kafkaPartition + "/" + kafkaOffset + topicId.replaceFirst("[^@]*", "");
  }

  /** The event's identity: {@code org:source:eventId}. */
  public String identity() {
    return org + ":" + source + ":" + eventId;
  }

  /** Whether it was rejected for this reason. */
  public boolean has(RejectReason candidate) {
    return reason.equals(candidate.wireName());
  }

  /** All fields, as the commands print them. */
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
