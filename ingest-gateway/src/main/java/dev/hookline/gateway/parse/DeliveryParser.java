package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.parse.BatchSplitter.Slice;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.Provider;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Builds the Kafka records of a verified delivery. Payloads are redacted here, so nothing that
 * follows, including the content hash, sees a removed value.
 */
public final class DeliveryParser {

  private final RecordLimit recordLimit;

  public DeliveryParser(RecordLimit recordLimit) {
    this.recordLimit = recordLimit;
  }

  /** Builds the submission of a single event, whose body is valid and has been identified. */
  public Submission ofEvent(
      Provider provider, Delivery delivery, ContentType contentType, Identified identified)
      throws EarlyResponse {
    WebhookRecord record =
        provider instanceof CustomProvider custom && custom.redaction().isPresent()
            ? redactedRecord(custom, delivery.withBody(json(delivery, contentType)), 0)
            : record(delivery, contentType, identified, 0);
    if (!recordLimit.fits(record)) {
      throw tooLarge("the body", record);
    }
    return Submission.of(record, OptionalInt.empty());
  }

  /**
   * Returns the JSON to redact: the body itself, or the {@code payload} field of a form-encoded
   * body. The form's other fields are dropped, because they could contain a copy of a redacted
   * value.
   */
  private static byte[] json(Delivery delivery, ContentType contentType) throws EarlyResponse {
    try {
      return JsonBody.json(contentType, delivery.body());
    } catch (MalformedBodyException e) {
      throw new EarlyResponse(Problem.MALFORMED_BODY, e.getMessage());
    }
  }

  /**
   * Builds the submission of a batch. All records are built before the first one is published, so
   * nothing is stored if the batch is refused.
   */
  public Submission ofBatch(CustomProvider provider, Delivery batch, List<Slice> slices)
      throws EarlyResponse {
    List<WebhookRecord> records = new ArrayList<>();
    Map<String, String> contentHashes = new HashMap<>();
    // The batch's claim includes the event ids, so the same body is not treated as a duplicate if a
    // changed source description gives its elements different ids.
    MessageDigest digest = ContentHash.sha256();
    for (int position = 0; position < slices.size(); position++) {
      Slice slice = slices.get(position);
      WebhookRecord record =
          redactedRecord(provider, batch.withBody(slice.payload(batch.body())), position);
      if (!recordLimit.fits(record)) {
        throw tooLarge("at byte " + slice.start() + ", the element", record);
      }
      String eventId = record.identity().eventId();
      String earlierHash = contentHashes.putIfAbsent(eventId, record.contentHash());
      if (earlierHash == null
          || !(record.retriesDiffer() || earlierHash.equals(record.contentHash()))) {
        records.add(record);
        digest.update((eventId + " " + record.contentHash()).getBytes(US_ASCII));
      }
    }
    if (records.size() == 1) {
      return Submission.of(records.get(0), OptionalInt.of(slices.size()));
    }
    // Sort by time, because a large batch is spread over several checkpoints, and each month in a
    // checkpoint costs an insert (see MonthLimit).
    records.sort(Comparator.comparing(record -> record.eventTime().orElse(Instant.EPOCH)));
    String hash = HexFormat.of().formatHex(digest.digest());
    // No source is called "batch", so this identity cannot collide with that of an event.
    EventIdentity identity = new EventIdentity(batch.org(), "batch", batch.source() + ":" + hash);
    return new Submission(identity, hash, OptionalInt.of(slices.size()), records);
  }

  /**
   * Redacts a JSON payload, if its source asks for that, and identifies the result. A description
   * cannot remove the id, the type or the time, so those are the same as before.
   */
  private static WebhookRecord redactedRecord(CustomProvider provider, Delivery event, int position)
      throws EarlyResponse {
    byte[] payload =
        provider.redaction().map(paths -> paths.apply(event.body())).orElse(event.body());
    Identified identified = provider.identifyElement(event.headers(), payload);
    if (identified.deliveryId().equals(CustomSources.MISSING_ID)
        && !provider.description().redact().isEmpty()) {
      // A hash could not tell redacted events apart. And if 'each' has missed the elements, this is
      // the whole body, in which the paths have found nothing.
      throw new EarlyResponse(
          Problem.UNIDENTIFIED,
          ("element %d of the batch has no usable id in %s, which 'redact' needs; nothing is stored."
                  + " Send an id, or correct 'id' or 'each' in the description")
              .formatted(position + 1, provider.description().id()));
    }
    return record(event.withBody(payload), ContentType.JSON, identified, position);
  }

  private static WebhookRecord record(
      Delivery delivery, ContentType contentType, Identified identified, int batchPosition) {
    return new WebhookRecord(
        new EventIdentity(delivery.org(), delivery.source(), identified.eventId()),
        identified.hookId(),
        identified.deliveryId(),
        identified.eventType(),
        contentType,
        delivery.receivedAt(),
        ContentHash.of(delivery.body()),
        delivery.body(),
        identified.eventTime(),
        identified.retriesDiffer(),
        batchPosition);
  }

  private EarlyResponse tooLarge(String subject, WebhookRecord record) {
    return new EarlyResponse(
        Problem.TOO_LARGE,
        "%s of %d bytes and its metadata exceed Kafka's limit of %s; send less, or raise kafka.maxRecordSize"
            .formatted(subject, record.body().length, recordLimit.max()));
  }
}
