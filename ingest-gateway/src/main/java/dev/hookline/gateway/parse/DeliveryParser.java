package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HashKeyStore;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.authenticate.Authenticator.Source;
import dev.hookline.gateway.authenticate.HandshakeResponder;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Credentials;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.NormalizedEvent.Payload;
import dev.hookline.provider.Provider;
import dev.hookline.provider.SignatureError;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.provider.custom.BatchSplitter;
import dev.hookline.provider.custom.BatchSplitter.Slice;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.gitea.GiteaProvider;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.ParsedBody;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * Builds the Kafka records of an authenticated delivery. Payloads are redacted and hashed here, so
 * nothing that follows, including the content hash, sees a removed value.
 */
public final class DeliveryParser {

  /** While a form is decoded, it needs this many times its size in additional memory. */
  private static final long FORM_DECODING_FACTOR = 2;

  /** The memory that the record of one batch element needs in addition to its payload. */
  private static final long ELEMENT_OVERHEAD_BYTES = 512;

  private final RecordLimit recordLimit;
  private final BooleanSupplier clockMayBeWrong;
  private final HashKeyStore hashKeys;
  private boolean acceptsOldSignatures;
  private final GiteaServerGuard giteaServers =
      new GiteaServerGuard(ConnectionStore.of(System.getenv()));

  public DeliveryParser(
      RecordLimit recordLimit, BooleanSupplier clockMayBeWrong, HashKeyStore hashKeys) {
    this.hashKeys = hashKeys;
    this.recordLimit = recordLimit;
    this.clockMayBeWrong = clockMayBeWrong;
  }

  /** Returns a parser for saved requests, which ignores the time of signing in a body. */
  public static DeliveryParser ofSamples(RecordLimit recordLimit, HashKeyStore hashKeys) {
    DeliveryParser parser = new DeliveryParser(recordLimit, () -> false, hashKeys);
    parser.acceptsOldSignatures = true;
    return parser;
  }

  /** Parses one event or a batch, and reserves the memory that this needs. */
  public Submission parse(Source source, Delivery received, Permit permit) throws EarlyResponse {
    Provider provider = source.provider();
    if (!CustomSources.isCustom(received.source())) {
      checkEncoding(received);
      return parseEvent(provider, received, declaredContentType(received), permit);
    }
    if (!(received.isGzip() && provider.acceptsGzip())) {
      checkEncoding(received);
    }
    Delivery delivery = BodyDecoder.decode(provider, received, permit);
    HandshakeResponder.answerZoom(source, delivery.body());
    if (provider.description().each().isEmpty()) {
      return parseEvent(provider, delivery, BodyDecoder.contentType(provider, delivery), permit);
    }
    List<Slice> slices = split(provider, delivery);
    if (!permit.reserve(
        delivery.body().length + slices.size() * ELEMENT_OVERHEAD_BYTES, slices.size() > 1)) {
      throw EarlyResponse.busy();
    }
    source.rateLimit().ifPresent(limit -> limit.charge(Math.max(0, slices.size() - 1)));
    return parseBatch(provider, delivery, slices, new RequestRedactor(provider, hashKeys, permit));
  }

  private static List<Slice> split(Provider provider, Delivery batch) throws EarlyResponse {
    try {
      return BatchSplitter.split(batch.body(), provider.description());
    } catch (BatchSplitter.Refusal e) {
      throw new EarlyResponse(
          e.isTooLarge() ? Problem.TOO_LARGE : Problem.MALFORMED_BODY, e.getMessage());
    }
  }

  private static void checkEncoding(Delivery delivery) throws EarlyResponse {
    String encoding = delivery.headers().first("Content-Encoding").orElse("identity").strip();
    if (!encoding.toLowerCase(Locale.ROOT).equals("identity")) {
      throw new EarlyResponse(
          Problem.UNSUPPORTED_MEDIA_TYPE,
          "header Content-Encoding is not supported; send the body without an encoding");
    }
  }

  private static ContentType declaredContentType(Delivery delivery) throws EarlyResponse {
    Optional<ContentType> type =
        delivery.headers().first("Content-Type").flatMap(ContentType::ofHeader);
    if (type.isEmpty()) {
      throw new EarlyResponse(
          Problem.UNSUPPORTED_MEDIA_TYPE,
          "header Content-Type must be %s or %s"
              .formatted(ContentType.JSON.wireName(), ContentType.FORM.wireName()));
    }
    return type.get();
  }

  private Submission parseEvent(
      Provider provider, Delivery delivery, ContentType contentType, Permit permit)
      throws EarlyResponse {
    Optional<String> invalid = provider.validateBody(delivery, contentType);
    if (invalid.isPresent()) {
      throw invalidReport(invalid.get());
    }
    boolean isRedacted = provider.redaction().isPresent();
    long copies =
        (contentType == ContentType.FORM ? FORM_DECODING_FACTOR : 0) + (isRedacted ? 1 : 0);
    if (copies > 0) {
      permit.reserveOrRefuse(copies * delivery.body().length);
    }
    ParsedBody body = parseJson(provider, delivery, contentType);
    Optional<SignatureError> stale = provider.validateTimestamp(delivery, body);
    if (stale.isPresent() && !acceptsOldSignatures) {
      throw EarlyResponse.of(stale.get());
    }
    Identification result = provider.identify(delivery, body);
    if (result instanceof Identification.Unidentified unidentified) {
      Problem problem =
          switch (unidentified.cause()) {
            case MISSING -> Problem.UNIDENTIFIED;
            case INVALID -> Problem.INVALID_ID;
            case AMBIGUOUS -> Problem.AMBIGUOUS;
          };
      throw new EarlyResponse(problem, unidentified.detail());
    }
    if (result instanceof Identification.Handshake handshake) {
      throw new EarlyResponse(WebhookResponse.handshake(handshake.field(), handshake.value()));
    }
    if (provider instanceof GiteaProvider) {
      giteaServers.check(
          delivery.org(),
          body.fields(),
          delivery.headers().first(CustomSources.OWN_REQUEST_HEADER).isPresent());
    }
    // Redaction drops the other fields of a form, because they could contain a copy of a redacted
    // value.
    WebhookRecord record =
        isRedacted
            ? redactedRecord(
                provider,
                delivery.withBody(body.json()),
                0,
                new RequestRedactor(provider, hashKeys, permit))
            : record(delivery, contentType, (Identified) result, "", 0);
    byte[] json = isRedacted ? record.body() : body.json();
    Optional<Credentials> credentials = credentialsIn(provider, record, json);
    if (credentials.isPresent()) {
      permit.reserveOrRefuse(json.length);
      record = credentials.get().remove(record, json);
    }
    if (!recordLimit.fits(record)) {
      throw tooLarge("the body", record);
    }
    byte[] stored = record.contentType() == ContentType.JSON ? record.body() : body.json();
    int copyBytes = body.isClean() && Arrays.equals(stored, body.json()) ? 0 : sizeOfCopy(stored);
    if (copyBytes > 0) {
      permit.reserveOrRefuse(copyBytes);
    }
    List<Instant> times = WebhookNormalizer.payloadTime(provider, record, body).stream().toList();
    return Submission.of(provider, record, OptionalInt.empty(), times);
  }

  private static Optional<Credentials> credentialsIn(
      Provider provider, WebhookRecord record, byte[] json) {
    return provider.credentials().filter(list -> list.areIn(record.eventType(), json));
  }

  /**
   * Refuses an invalid report, with 503 instead of 400 while the gateway's clock may be wrong. A
   * clock that is behind makes the times in a valid report look invalid, and the sender would not
   * retry after a 400.
   */
  private EarlyResponse invalidReport(String error) {
    return clockMayBeWrong.getAsBoolean()
        ? new EarlyResponse(
            Problem.NOT_CONFIRMED,
            "the report's times cannot be checked, because the gateway's clock differs from Kafka's; send it again")
        : new EarlyResponse(Problem.INVALID_REPORT, error);
  }

  private static ParsedBody parseJson(Provider provider, Delivery delivery, ContentType contentType)
      throws EarlyResponse {
    try {
      return FieldReader.parse(
          contentType, delivery.body(), provider.gatewayFields(delivery.headers()));
    } catch (MalformedBodyException e) {
      String hint =
          CustomSources.isCustom(delivery.source())
              ? "; a batch needs 'each' in the description"
              : "";
      throw new EarlyResponse(Problem.MALFORMED_BODY, e.getMessage() + hint);
    }
  }

  /**
   * Builds all records before the first one is published, so nothing is stored if the batch is
   * refused.
   */
  private Submission parseBatch(
      Provider provider, Delivery batch, List<Slice> slices, RequestRedactor redactor)
      throws EarlyResponse {
    List<WebhookRecord> records = new ArrayList<>();
    Map<String, String> contentHashes = new HashMap<>();
    // The batch's claim includes the event ids, so the same body is not treated as a duplicate if a
    // changed source description gives its elements different ids.
    MessageDigest digest = ContentHash.sha256();
    for (int position = 0; position < slices.size(); position++) {
      Slice slice = slices.get(position);
      WebhookRecord record =
          redactedRecord(provider, batch.withBody(slice.payload(batch.body())), position, redactor);
      Optional<Credentials> credentials = credentialsIn(provider, record, record.body());
      if (credentials.isPresent()) {
        record = credentials.get().remove(record, record.body());
      }
      if (!recordLimit.fits(record)) {
        throw tooLarge("at byte " + slice.start() + ", the element", record);
      }
      sizeOfCopy(record.body());
      String eventId = record.identity().eventId();
      String earlierHash = contentHashes.putIfAbsent(eventId, record.contentHash());
      if (earlierHash == null
          || !(record.retriesDiffer() || earlierHash.equals(record.contentHash()))) {
        records.add(record);
        digest.update((eventId + " " + record.contentHash()).getBytes(US_ASCII));
      }
    }
    List<Instant> times =
        records.stream().flatMap(record -> WebhookNormalizer.customTime(record).stream()).toList();
    if (records.size() == 1) {
      return Submission.of(provider, records.get(0), OptionalInt.of(slices.size()), times);
    }
    // Sort by time, because a large batch is spread over several checkpoints, and each month in a
    // checkpoint costs an insert (see MonthLimit).
    records.sort(Comparator.comparing(record -> record.eventTime().orElse(Instant.EPOCH)));
    String hash = HexFormat.of().formatHex(digest.digest());
    // No source is called "batch", so this identity cannot collide with that of an event.
    EventIdentity identity = new EventIdentity(batch.org(), "batch", batch.source() + ":" + hash);
    return new Submission(provider, identity, hash, OptionalInt.of(slices.size()), records, times);
  }

  /**
   * Redacts a JSON payload, if its source asks for that, and identifies the result. A description
   * cannot remove the id, the type or the time, so those are the same as before.
   */
  private static WebhookRecord redactedRecord(
      Provider provider, Delivery event, int position, RequestRedactor redactor)
      throws EarlyResponse {
    RequestRedactor.Redacted redacted = redactor.apply(event.body());
    Identified identified = provider.identifyElement(event, redacted.identifying());
    if (identified.deliveryId().equals(CustomSources.MISSING_ID)
        && !provider.description().hiddenPaths().isEmpty()) {
      // A hash could not tell redacted events apart.
      throw new EarlyResponse(
          Problem.ELEMENT_ID,
          ("element %d of the batch has no usable id in %s, which '%s' needs; nothing is stored."
                  + " Send an id, or correct 'id' or 'each' in the description")
              .formatted(
                  position + 1,
                  provider.description().id(),
                  provider.description().hidingSetting()));
    }
    return record(
        event.withBody(redacted.payload()),
        ContentType.JSON,
        identified,
        redactor.hookIdSuffix(),
        position);
  }

  private static WebhookRecord record(
      Delivery delivery,
      ContentType contentType,
      Identified identified,
      String hookIdSuffix,
      int batchPosition) {
    return new WebhookRecord(
        new EventIdentity(delivery.org(), delivery.source(), identified.eventId()),
        identified.hookId() + hookIdSuffix,
        identified.deliveryId(),
        identified.eventType(),
        contentType,
        delivery.receivedAt(),
        ContentHash.of(delivery.body()),
        delivery.body(),
        identified.recordTime(),
        identified.retriesDiffer(),
        batchPosition);
  }

  /** Returns {@link Payload#sizeOfCopy}, and refuses JSON that the job could not store. */
  private static int sizeOfCopy(byte[] json) throws EarlyResponse {
    try {
      return Payload.sizeOfCopy(json);
    } catch (MalformedBodyException e) {
      throw new EarlyResponse(Problem.TOO_LARGE, e.getMessage());
    }
  }

  private EarlyResponse tooLarge(String subject, WebhookRecord record) {
    return new EarlyResponse(
        Problem.TOO_LARGE,
        "%s of %d bytes and its metadata exceed Kafka's limit of %s; send less, or raise kafka.maxRecordSize"
            .formatted(subject, record.body().length, recordLimit.max()));
  }
}
