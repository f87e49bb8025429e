package dev.hookline.jobs.reject;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Headers;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.provider.NormalizedEvent;
import java.time.Instant;
import java.util.Map;

/**
 * A record or event that the job rejects and does not count. It must not be modified, because
 * object reuse is enabled.
 *
 * @param detail the error message; truncated to {@link DecodeResult.Rejected#MAX_DETAIL_LENGTH}
 *     characters
 * @param topic the topic of the original record
 * @param topicId Kafka's id of that topic
 * @param partition the partition of the original record
 * @param offset the offset of the original record
 * @param metadata the header values that could be read
 * @param wire the original record, with an empty value if the body was no longer available. It is
 *     null if the event is stored and needs no dead letter
 * @param size the size of the body as received, in bytes
 */
public record Reject(
    RejectReason reason,
    String detail,
    String topic,
    String topicId,
    int partition,
    long offset,
    Metadata metadata,
    WireRecord wire,
    long size) {
  private static final byte[] NO_BODY = {};

  /** Truncates the detail. */
  public Reject {
    if (detail.length() > DecodeResult.Rejected.MAX_DETAIL_LENGTH) {
      detail = detail.substring(0, DecodeResult.Rejected.MAX_DETAIL_LENGTH - 1) + "…";
    }
  }

  /**
   * The values of a record's headers. A string is empty if its header is missing.
   *
   * @param source the provider that sent the event
   * @param eventId the last segment of the record's key
   * @param receivedAt the epoch if the header is invalid
   * @param contentHash as the gateway computed it
   */
  public record Metadata(
      String org,
      String source,
      String eventType,
      String eventId,
      String deliveryId,
      String hookId,
      Instant receivedAt,
      String contentHash) {}

  /**
   * Returns the reject for a record that cannot be decoded or normalized. It includes the whole
   * record, unless that is too large for the dead-letter topic. This can happen because Kafka
   * limits only the compressed size of a record.
   */
  public static Reject ofRecord(KafkaRecord record, RejectReason reason, String detail) {
    return new Reject(
        reason,
        detail,
        record.topic(),
        record.topicId(),
        record.partition(),
        record.offset(),
        metadataOf(record.wire()),
        RecordLimit.DEFAULT.fits(record.wire())
            ? record.wire()
            : new WireRecord(null, Map.of(), NO_BODY),
        length(record.wire().value()));
  }

  /**
   * Returns the reject for an event whose identity already exists with a different body.
   *
   * @param event the later event
   * @param detail names the hashes of both bodies
   */
  public static Reject ofConflict(EncodedEvent event, String detail) {
    NormalizedEvent.Receipt receipt = event.receipt();
    WireRecord wire =
        RecordCodec.encode(
            new WebhookRecord(
                EventIdentity.parse(event.identity()),
                receipt.hookId(),
                receipt.deliveryId(),
                receipt.eventType(),
                event.contentType(),
                receipt.receivedAt(),
                receipt.contentHash(),
                event.body()));
    return new Reject(
        RejectReason.IDENTITY_CONFLICT,
        detail,
        Topics.WEBHOOK_EVENTS,
        receipt.topicId(),
        receipt.kafkaPartition(),
        receipt.kafkaOffset(),
        metadataOf(wire),
        wire,
        event.bodySize());
  }

  /** Returns the position of the original record as {@code topic/partition/offset}. */
  public String origin() {
    return topic + "/" + partition + "/" + offset;
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  private static Metadata metadataOf(WireRecord wire) {
    Map<String, byte[]> headers = wire.headers();
    String org = text(headers.get(Headers.ORG));
    String source = text(headers.get(Headers.SOURCE));
    String key = text(wire.key());
    String prefix = org + ":" + source + ":";
    return new Metadata(
        org,
        source,
        text(headers.get(Headers.EVENT_TYPE)),
        key.startsWith(prefix) ? key.substring(prefix.length()) : key,
        text(headers.get(Headers.DELIVERY_ID)),
        text(headers.get(Headers.HOOK_ID)),
        instant(text(headers.get(Headers.RECEIVED_AT))),
        text(headers.get(Headers.CONTENT_HASH)));
  }

  /** Decodes a header, truncated to the maximum length of an identity. */
  private static String text(byte[] bytes) {
    int maxLength = EventIdentity.MAX_ORG_LENGTH + EventIdentity.MAX_EVENT_ID_LENGTH + 16;
    return bytes == null ? "" : new String(bytes, 0, Math.min(bytes.length, maxLength), UTF_8);
  }

  private static Instant instant(String millis) {
    try {
      Instant instant = Instant.ofEpochMilli(Long.parseLong(millis));
      return StorableTime.contains(instant) ? instant : Instant.EPOCH;
    } catch (NumberFormatException e) {
      return Instant.EPOCH;
    }
  }
}
