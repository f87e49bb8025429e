package dev.hookline.provider;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.Headers;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizeResult.Unreadable;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.EventTime;
import dev.hookline.provider.NormalizedEvent.Payload;
import dev.hookline.provider.NormalizedEvent.Receipt;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import dev.hookline.provider.json.Text;
import dev.hookline.provider.json.Timestamps;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Converts a Kafka record from any source into a {@link NormalizedEvent}, including the objects
 * that the event describes, such as a pull request.
 */
public final class WebhookNormalizer implements Normalizer {
  private static final long serialVersionUID = 1L;

  private final Lateness lateness;

  public WebhookNormalizer(Lateness lateness) {
    this.lateness = lateness;
  }

  @Override
  public NormalizeResult normalize(WebhookRecord record, int partition, long offset) {
    String source = record.identity().source();
    if (CustomSources.isCustom(source)) {
      return normalizeCustom(record, receipt(record, partition, offset));
    }
    Optional<Provider> found = Providers.find(source);
    if (found.isEmpty()) {
      return new Unreadable(
          RejectReason.INVALID_HEADER,
          Headers.SOURCE + " must be one of " + Providers.names() + "; got '" + source + "'");
    }
    Provider provider = found.get();
    String eventType = record.eventType();
    Payload payload;
    Fields fields;
    try {
      byte[] json = JsonBody.json(record.contentType(), record.body());
      payload = Payload.of(record.body(), json, record.contentType());
      fields = readFields(json, payload.json(), provider.requiredFields(eventType));
    } catch (MalformedBodyException e) {
      return new Unreadable(RejectReason.MALFORMED_BODY, Text.clean(e.getMessage()));
    }
    Optional<Unreadable> error =
        provider.mainObject(eventType).flatMap(path -> validateMainObject(eventType, path, fields));
    if (error.isPresent()) {
      return error.get();
    }
    Optional<String> reason = provider.validatePayload(eventType, fields);
    if (reason.isPresent()) {
      return new Unreadable(RejectReason.UNREADABLE_PAYLOAD, reason.get());
    }
    ExtractedEvent extracted = provider.extract(eventType, fields);
    EventTime time =
        eventTime(extracted.time(), record.receivedAt())
            .withFormerTime(provider.formerTime(eventType, fields).orElse(Instant.EPOCH));
    Receipt receipt = receipt(record, partition, offset);
    ParsedEvent parsed =
        new ParsedEvent(record.identity(), receipt, extracted.subject(), time, fields);
    return new Normalized(
        new NormalizedEvent(
            record.identity(),
            receipt,
            extracted.subject(),
            time,
            time.source() == EventTimeSource.PAYLOAD ? extracted.credit() : Credit.NOTHING,
            payload,
            provider.importKeys(eventType, fields).stream().map(EventKey::number).toList(),
            EventObjects.of(provider, parsed, extracted.credit())));
  }

  /**
   * Returns the event time that the job will find in a record, from the fields that the gateway has
   * read. It never throws, because an unreadable record is rejected later by the job.
   *
   * @return empty if the payload has no time or cannot be read
   */
  public static Optional<Instant> payloadTime(
      Provider provider, WebhookRecord record, ParsedBody body) {
    if (CustomSources.isCustom(record.identity().source())) {
      return customTime(record);
    }
    try {
      byte[] stored =
          body.isClean()
              ? body.json()
              : Payload.of(record.body(), body.json(), record.contentType()).json();
      Fields fields =
          body.isDecodable() && Arrays.equals(body.json(), stored)
              ? body.fields()
              : readFields(body.json(), stored, provider.requiredFields(record.eventType()));
      return provider.extract(record.eventType(), fields).time();
    } catch (MalformedBodyException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /** Returns the event time of a custom source's record, or empty if it has none. */
  public static Optional<Instant> customTime(WebhookRecord record) {
    return Timestamps.inRange(record.eventTime());
  }

  /**
   * Normalizes a custom source's record. The gateway has already extracted the id, the type and the
   * time, so the body is only checked for being well-formed.
   */
  private NormalizeResult normalizeCustom(WebhookRecord record, Receipt receipt) {
    Payload payload;
    try {
      byte[] json = JsonBody.json(record.contentType(), record.body());
      payload = Payload.of(record.body(), json, record.contentType());
      readFields(json, payload.json(), PathTree.of(List.of()));
    } catch (MalformedBodyException e) {
      return new Unreadable(RejectReason.MALFORMED_BODY, Text.clean(e.getMessage()));
    }
    ExtractedEvent extracted = ExtractedEvent.at(customTime(record));
    return new Normalized(
        new NormalizedEvent(
            record.identity(),
            receipt,
            extracted.subject(),
            record.eventTime().equals(Optional.of(WebhookRecord.UNREADABLE_TIME))
                ? new EventTime(
                    Instant.EPOCH,
                    record.receivedAt(),
                    EventTimeSource.UNREADABLE,
                    /* late= */ false)
                : eventTime(extracted.time(), record.receivedAt()),
            extracted.credit(),
            payload,
            /* importKeys= */ List.of(),
            /* objects= */ List.of()));
  }

  /**
   * Returns the event time, where it came from, and whether the event is late. The event time is
   * {@code payloadTime} if present, and otherwise {@code receivedAt}.
   */
  private EventTime eventTime(Optional<Instant> payloadTime, Instant receivedAt) {
    if (payloadTime.isEmpty()) {
      return new EventTime(Instant.EPOCH, receivedAt, EventTimeSource.RECEIVED, /* late= */ false);
    }
    Instant time = payloadTime.get();
    boolean inFuture = EventTimeSource.isFuture(time, receivedAt);
    EventTimeSource source = inFuture ? EventTimeSource.FUTURE : EventTimeSource.PAYLOAD;
    return new EventTime(time, time, source, lateness.isLate(time, receivedAt));
  }

  /**
   * Reads the fields from the payload as ClickHouse will store it, with invalid UTF-8 replaced by
   * U+FFFD. {@code hookline rebuild} reads the stored payload, and must get the same values.
   */
  private static Fields readFields(byte[] json, byte[] stored, PathTree paths)
      throws MalformedBodyException {
    Fields fields = FieldReader.read(ContentType.JSON, json, paths);
    return Arrays.equals(json, stored) ? fields : FieldReader.read(ContentType.JSON, stored, paths);
  }

  /**
   * Returns a rejection if the payload's main field, such as {@code pull_request}, is neither a
   * JSON object nor null nor absent. Such a body does not match its event type.
   */
  private static Optional<Unreadable> validateMainObject(
      String eventType, String path, Fields fields) {
    return switch (fields.kind(path)) {
      case ABSENT, NULL, OBJECT -> Optional.empty();
      default ->
          Optional.of(
              new Unreadable(
                  RejectReason.UNREADABLE_PAYLOAD,
                  "'%s' of event type '%s' must be an object; got %s"
                      .formatted(path, Text.clean(eventType), fields.kind(path).description())));
    };
  }

  private static Receipt receipt(WebhookRecord record, int partition, long offset) {
    return new Receipt(
        Text.clean(record.eventType()),
        Text.clean(record.deliveryId()),
        Text.clean(record.hookId()),
        record.receivedAt(),
        record.contentHash(),
        /* topicId= */ "",
        partition,
        offset,
        record.retriesDiffer(),
        record.batchPosition());
  }
}
