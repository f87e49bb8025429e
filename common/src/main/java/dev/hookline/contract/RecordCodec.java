package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes and decodes records in version 1 of the wire format. The key is {@link
 * EventIdentity#toString()}, the value is the body as received, and all other fields are Kafka
 * {@link Headers}.
 *
 * <p>Golden files in the tests pin the format, because a change would make the records that are
 * already in Kafka unreadable.
 */
public final class RecordCodec {

  /** The version that {@link #encode} writes. */
  public static final int VERSION = 1;

  private RecordCodec() {}

  /** Encodes a record. The value shares the record's body array. */
  public static WireRecord encode(WebhookRecord record) {
    Map<String, byte[]> headers = new LinkedHashMap<>();
    put(headers, Headers.SCHEMA_VERSION, Integer.toString(VERSION));
    put(headers, Headers.ORG, record.identity().org());
    put(headers, Headers.SOURCE, record.identity().source());
    put(headers, Headers.HOOK_ID, record.hookId());
    put(headers, Headers.DELIVERY_ID, record.deliveryId());
    put(headers, Headers.EVENT_TYPE, record.eventType());
    put(headers, Headers.CONTENT_TYPE, record.contentType().wireName());
    put(headers, Headers.RECEIVED_AT, Long.toString(record.receivedAt().toEpochMilli()));
    put(headers, Headers.CONTENT_HASH, record.contentHash());
    record
        .eventTime()
        .ifPresent(time -> put(headers, Headers.EVENT_TIME, Long.toString(time.toEpochMilli())));
    if (record.retriesDiffer()) {
      put(headers, Headers.RETRIES_DIFFER, "true");
    }
    if (record.batchPosition() > 0) {
      put(headers, Headers.BATCH_POSITION, Integer.toString(record.batchPosition()));
    }
    return new WireRecord(record.identity().toString().getBytes(UTF_8), headers, record.body());
  }

  /**
   * Decodes a record; never throws for invalid input. Recomputes the content hash, so a body that
   * changed in transit is rejected.
   */
  public static DecodeResult decode(WireRecord wire) {
    try {
      return new DecodeResult.Decoded(read(wire));
    } catch (InvalidRecordException e) {
      return new DecodeResult.Rejected(e.reason, e.getMessage(), wire);
    }
  }

  private static WebhookRecord read(WireRecord wire) throws InvalidRecordException {
    String version = header(wire, Headers.SCHEMA_VERSION);
    if (!version.equals(Integer.toString(VERSION))) {
      throw new InvalidRecordException(
          RejectReason.UNSUPPORTED_VERSION,
          Headers.SCHEMA_VERSION + " must be " + VERSION + "; got '" + version + "'");
    }
    EventIdentity identity = identity(wire);
    String contentTypeName = header(wire, Headers.CONTENT_TYPE);
    ContentType contentType =
        ContentType.ofHeader(contentTypeName)
            .orElseThrow(() -> invalid(Headers.CONTENT_TYPE, contentTypeName));
    Instant receivedAt = time(wire, Headers.RECEIVED_AT);
    if (wire.value() == null) {
      throw new InvalidRecordException(RejectReason.MALFORMED_BODY, "the record has no value");
    }
    String claimedHash = header(wire, Headers.CONTENT_HASH);
    String actualHash = ContentHash.of(wire.value());
    if (!claimedHash.equals(actualHash)) {
      throw new InvalidRecordException(
          RejectReason.CONTENT_HASH_MISMATCH,
          "the body's SHA-256 is " + actualHash + ", the header says '" + claimedHash + "'");
    }
    try {
      return new WebhookRecord(
          identity,
          header(wire, Headers.HOOK_ID),
          header(wire, Headers.DELIVERY_ID),
          header(wire, Headers.EVENT_TYPE),
          contentType,
          receivedAt,
          actualHash,
          wire.value(),
          wire.headers().get(Headers.EVENT_TIME) == null
              ? Optional.empty()
              : Optional.of(time(wire, Headers.EVENT_TIME)),
          Arrays.equals(wire.headers().get(Headers.RETRIES_DIFFER), "true".getBytes(UTF_8)),
          wire.headers().get(Headers.BATCH_POSITION) == null
              ? 0
              : Integer.parseInt(header(wire, Headers.BATCH_POSITION)));
    } catch (IllegalArgumentException e) {
      throw new InvalidRecordException(RejectReason.INVALID_HEADER, e.getMessage());
    }
  }

  private static EventIdentity identity(WireRecord wire) throws InvalidRecordException {
    String org = header(wire, Headers.ORG);
    String source = header(wire, Headers.SOURCE);
    if (!EventIdentity.isSource(source)) {
      throw invalid(Headers.SOURCE, source);
    }
    byte[] current = PrereleaseKey.current(wire.key(), wire.headers()::get, wire.value());
    String key = current == null ? "" : text("key", current);
    String prefix = org + ":" + source + ":";
    if (!key.startsWith(prefix)) {
      throw new InvalidRecordException(
          RejectReason.KEY_MISMATCH, "the key must start with '" + prefix + "'; got '" + key + "'");
    }
    try {
      return new EventIdentity(org, source, key.substring(prefix.length()));
    } catch (IllegalArgumentException e) {
      throw new InvalidRecordException(RejectReason.INVALID_HEADER, e.getMessage());
    }
  }

  private static Instant time(WireRecord wire, String name) throws InvalidRecordException {
    String millis = header(wire, name);
    try {
      return Instant.ofEpochMilli(Long.parseLong(millis));
    } catch (NumberFormatException | DateTimeException e) {
      throw invalid(name, millis);
    }
  }

  private static String header(WireRecord wire, String name) throws InvalidRecordException {
    byte[] value = wire.headers().get(name);
    if (value == null) {
      throw new InvalidRecordException(
          RejectReason.MISSING_HEADER, "header " + name + " is missing");
    }
    return text(name, value);
  }

  private static String text(String name, byte[] bytes) throws InvalidRecordException {
    String text = new String(bytes, UTF_8);
    // Invalid UTF-8 is decoded to U+FFFD, so encoding it again gives different bytes.
    if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes)) {
      throw new InvalidRecordException(RejectReason.INVALID_HEADER, name + " is not UTF-8");
    }
    return text;
  }

  private static InvalidRecordException invalid(String name, String value) {
    return new InvalidRecordException(
        RejectReason.INVALID_HEADER, name + " has the invalid value '" + value + "'");
  }

  private static void put(Map<String, byte[]> headers, String name, String value) {
    headers.put(name, value.getBytes(UTF_8));
  }

  /** Aborts the decoding of an invalid record. {@link RecordCodec#decode} catches it. */
  private static final class InvalidRecordException extends Exception {
    private static final long serialVersionUID = 1L;
    private final RejectReason reason;

    InvalidRecordException(RejectReason reason, String detail) {
      super(detail, null, false, false);
      this.reason = reason;
    }
  }
}
