package dev.hookline.cli.rejects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.RejectReason;
import java.time.Instant;

/** A row of {@code v_rejected_events}, without its payload. Unreadable headers are empty. */
public record RejectRow(
    int partition,
    long offset,
    String state,
    String reason,
    String detail,
    String org,
    String source,
    String eventId,
    String eventType,
    String deliveryId,
    String hookId,
    Instant receivedAt,
    String contentHash,
    long size,
    String topicId,
    boolean payloadExpired) {

  /** The columns that {@link #of} reads. */
  static final String COLUMNS =
      "kafka_partition, kafka_offset, state, reason, detail, org, source, event_id, event_type,"
          + " delivery_id, hook_id, toUnixTimestamp64Milli(received_at), content_hash, payload_size,"
          + " topic_id, payload_expired";

  static RejectRow of(JsonNode row) {
    return new RejectRow(
        row.get(0).asInt(),
        row.get(1).asLong(),
        row.get(2).asText(),
        row.get(3).asText(),
        row.get(4).asText(),
        row.get(5).asText(),
        row.get(6).asText(),
        row.get(7).asText(),
        row.get(8).asText(),
        row.get(9).asText(),
        row.get(10).asText(),
        Instant.ofEpochMilli(row.get(11).asLong()),
        row.get(12).asText(),
        row.get(13).asLong(),
        row.get(14).asText(),
        row.get(15).asBoolean());
  }

  /** Its name in commands: {@code partition/offset}. */
  public String id() {
    return partition + "/" + offset;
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
        .put("received_at", receivedAt.toString())
        .put("content_hash", contentHash)
        .put("payload_size", size)
        .put("payload_expired", payloadExpired);
  }
}
