package dev.hookline.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message to insert into the outbox: the result of an alert rule, or an event for Kafka.
 *
 * @param id from {@link MessageIds}
 * @param rule the name of the alert rule; empty for an event of the gateway
 * @param subject what the message is about; it is also the record's key if the destination is Kafka
 * @param orderKey messages with the same key are sent one at a time, in order; null for any order
 * @param resolves whether this message says that an alert is resolved. The alert was raised by
 *     earlier messages with the same {@code orderKey}.
 * @param text a human-readable summary
 * @param headers the headers of the Kafka record or HTTP request
 * @param causedAt when the reported event happened; null if unknown
 * @param ttl how long after its insert the message expires; null if it never expires
 * @param onceKeys distinct deduplication keys; the message is ignored if an earlier message had any
 *     of them
 */
public record Message(
    UUID id,
    String org,
    String rule,
    String destination,
    String subject,
    @Nullable UUID orderKey,
    boolean resolves,
    String text,
    Map<String, String> headers,
    byte[] body,
    @Nullable Instant causedAt,
    @Nullable Duration ttl,
    List<UUID> onceKeys) {

  /**
   * The name of a message header. Its value is a percent-encoded path, which is appended to the
   * destination's URL.
   */
  public static final String URL_PATH = "url-path";

  /** The destination name of webhook events that the gateway could not write to Kafka. */
  public static final String EVENTS = Topics.WEBHOOK_EVENTS;

  /**
   * Creates the message for an event that Kafka has not acknowledged. An event with the same
   * identity but a different body becomes a separate message, so that the job can record the
   * conflict.
   */
  public static Message of(WebhookRecord event) {
    Map<String, String> headers = new LinkedHashMap<>();
    RecordCodec.encode(event)
        .headers()
        .forEach((name, value) -> headers.put(name, new String(value, UTF_8)));
    String identity = event.identity().toString();
    return new Message(
        MessageIds.of(identity, event.contentHash()),
        event.identity().org(),
        "",
        EVENTS,
        identity,
        null,
        false,
        event.eventType(),
        headers,
        event.body(),
        event.receivedAt(),
        null,
        List.of());
  }
}
