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
 * A message to insert.
 *
 * @param id from {@link MessageIds}
 * @param rule empty for an event of the gateway
 * @param subject what it is about; the key of a Kafka record
 * @param orderKey messages with one key are sent one after the other; null for any order
 * @param resolves whether it ends what the earlier messages of its key reported
 * @param text a human-readable summary
 * @param headers the headers of a Kafka record
 * @param causedAt null if unknown
 * @param ttl counted from the insert; null for never
 * @param onceKeys distinct keys; the message is ignored if any earlier message had one of them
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

  /** The header with the percent-encoded path that is appended to the destination's URL. */
  public static final String URL_PATH = "url-path";

  /** The destination of the gateway's events. */
  public static final String EVENTS = Topics.WEBHOOK_EVENTS;

  /**
   * Wraps an event that Kafka has not confirmed. A different body with the same identity is a
   * separate message: the job counts and keeps it as a conflict.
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
