package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.BearerTokenProvider;
import dev.hookline.provider.Credentials;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.Identification;
import dev.hookline.provider.LabelValidator;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.SignatureError;
import dev.hookline.provider.custom.SignatureScheme.Message;
import dev.hookline.provider.custom.SourceDescription.Label;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import dev.hookline.provider.json.PayloadPath;
import dev.hookline.provider.json.TimeFormat;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The provider for a sender that is defined by a {@link SourceDescription}. The gateway extracts
 * each event's id, type and time and writes them into the Kafka record, so no later step needs the
 * description.
 */
public class CustomProvider implements Provider {

  private static final String DEFAULT_TYPE = "event";

  private final String name;
  private final SourceDescription description;
  private final SignatureScheme scheme;
  private final SignedText signedText;
  private final Optional<Selector> timestamp;
  private final IdSelector id;
  private final IdSelector sharedId;
  private final Optional<Selector> signedId;
  private final TypeSelector type;
  private final Optional<Selector> time;
  private final Optional<TimeFormat> timeFormat;
  private final Optional<Selector> echo;
  private final Optional<Selector> assignedId;
  private final Optional<Selector> assignedTime;
  private final List<PayloadPath> paths;
  private final PathTree pathTree;
  private final Optional<Redaction> redaction;
  private final Optional<ObjectNode> responseFields;

  public CustomProvider(String name, SourceDescription description) {
    this.name = name;
    this.description = description;
    scheme = new SignatureScheme(description);
    signedText = new SignedText(description.signed(), description.milliseconds());
    timestamp = description.timestamp().map(text -> Selector.parse("timestamp", text));
    id = new IdSelector(description.id().stream().map(text -> Selector.parse("id", text)).toList());
    sharedId =
        new IdSelector(
            description.sharedId().stream().map(text -> Selector.parse("sharedId", text)).toList());
    signedId =
        id.parts().stream()
            .findFirst()
            .filter(part -> description.signed().contains(SourceDescription.ID));
    type =
        new TypeSelector(
            description.type().stream().map(text -> Selector.parse("type", text)).toList());
    time = description.time().map(text -> Selector.parse("time", text));
    timeFormat = description.timeFormat().map(TimeFormat::new);
    echo = description.echo().map(text -> Selector.parse("echo", text));
    Optional<String> rows = description.each().filter("."::equals);
    assignedId = rows.map(any -> Selector.parse("id", RowIds.ID_FIELD));
    assignedTime = rows.map(any -> Selector.parse("time", RowIds.TIME_FIELD));
    List<Selector> optional =
        Stream.of(timestamp, echo, assignedId, assignedTime).flatMap(Optional::stream).toList();
    List<Selector> stored =
        Stream.of(id.parts(), type.parts(), time.stream().toList()).flatMap(List::stream).toList();
    paths =
        Stream.of(stored, sharedId.parts(), optional)
            .flatMap(List::stream)
            .flatMap(selector -> selector.paths().stream())
            .toList();
    pathTree = PathTree.ofParsed(paths);
    redaction = Redaction.of(description, stored);
    responseFields = description.response().map(ResponseFields::parse);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public SourceDescription description() {
    return description;
  }

  @Override
  public Optional<Redaction> redaction() {
    return redaction;
  }

  @Override
  public void addResponseFields(ObjectNode response) {
    responseFields.map(ObjectNode::deepCopy).ifPresent(response::setAll);
  }

  /** Returns whether the id or the type is read from this top-level field. */
  public boolean isIdOrTypeField(String field) {
    return reads(Stream.concat(id.parts().stream(), type.parts().stream()), field);
  }

  /** Returns whether the time is read from this top-level field. */
  public boolean isTimeField(String field) {
    return reads(time.stream(), field);
  }

  private static boolean reads(Stream<Selector> selectors, String field) {
    return selectors
        .flatMap(selector -> selector.paths().stream())
        .anyMatch(path -> path.keys().equals(List.of(field)));
  }

  /**
   * Returns whether gzip bodies are accepted. They are refused if an id or timestamp follows the
   * body in the signed text, because an attacker could then move bytes between the body and that
   * value without invalidating the signature.
   */
  @Override
  public boolean acceptsGzip() {
    return !signedText.hasValueAfterBody();
  }

  @Override
  public Optional<Credentials> credentials() {
    return Optional.ofNullable(CustomSources.credentials().get(name));
  }

  @Override
  public boolean usesBearerToken() {
    return description.usesToken();
  }

  @Override
  public Optional<String> validateSecret(Secret secret) {
    if (description.usesToken()) {
      return BearerTokenProvider.validateToken(secret);
    }
    return scheme.key(secret).length >= minKeyBytes()
        ? Optional.empty()
        : Optional.of(
            "must be whsec_ and base64 of %d bytes or more; copy it from the sender as it is shown there"
                .formatted(minKeyBytes()));
  }

  /**
   * Returns the minimum length of the signing key in bytes: 16 if the secret is configured as
   * base64, and otherwise 1.
   */
  protected int minKeyBytes() {
    return description.key() == SourceDescription.KeyFormat.BASE64 ? 16 : 1;
  }

  @Override
  public Optional<SignatureError> validateSignatureHeaders(
      RequestHeaders headers, Instant receivedAt) {
    if (description.usesToken()) {
      return TokenScheme.validate(headers)
          .filter(missing -> description.tokenField().isEmpty())
          .map(SignatureError::malformed);
    }
    Optional<String> missingId =
        signedId
            .filter(Selector::isHeader)
            .filter(selector -> selector.read(headers, Fields::new).isEmpty())
            .map(selector -> selector + " is missing");
    return scheme
        .validate(headers)
        .or(() -> missingId)
        .map(SignatureError::malformed)
        .or(
            () ->
                timestamp
                    .filter(Selector::isHeader)
                    .flatMap(
                        header ->
                            TimestampTolerance.check(header, headers, Fields::new, receivedAt)));
  }

  @Override
  public boolean verifySignature(Delivery delivery, List<Secret> secrets) {
    if (description.usesToken()) {
      return secrets.stream().anyMatch(secret -> TokenScheme.matches(delivery.headers(), secret));
    }
    // Read the body as JSON even if it is a form, because the memory for decoding a form has not
    // been reserved yet.
    Message message = message(delivery.headers(), delivery.body());
    boolean matched = false;
    for (Secret secret : secrets) {
      matched |= scheme.matches(delivery.headers(), message, secret);
    }
    return matched;
  }

  @Override
  public Optional<SignatureError> validateTimestamp(Delivery delivery, ParsedBody body) {
    return timestamp
        .filter(selector -> !selector.isHeader())
        .flatMap(
            field ->
                TimestampTolerance.check(
                    field, delivery.headers(), () -> fields(body), delivery.receivedAt()));
  }

  @Override
  public PathTree gatewayFields(RequestHeaders headers) {
    return pathTree;
  }

  @Override
  public Identification identify(Delivery delivery, ParsedBody body) {
    RequestHeaders headers = delivery.headers();
    Fields fields = fields(body);
    Optional<String> givenId = readId(headers, fields);
    Optional<String> challenge = echo.flatMap(field -> field.read(headers, () -> fields));
    if (givenId.isEmpty() && challenge.isPresent()) {
      return new Identification.Handshake(echo.get().paths().get(0).keys().get(0), challenge.get());
    }
    if (givenId.isEmpty() ? needsId() : !LabelValidator.isLabel(givenId.get())) {
      return Identification.Unidentified.ofLabel(id.toString(), givenId.isEmpty());
    }
    Optional<String> ambiguity = findAmbiguity(delivery, body.contentType(), givenId.orElse(""));
    if (ambiguity.isPresent()) {
      return new Identification.Unidentified(
          Identification.Unidentified.Cause.AMBIGUOUS,
          "the signed text is ambiguous: "
              + ambiguity.get()
              + " (docs/reference/sources.md#ambiguous-signed-texts)");
    }
    Optional<Identification.Unidentified> typeError =
        description.optional().contains(Label.TYPE)
            ? Optional.empty()
            : type.validate(headers, fields);
    return typeError.isPresent()
        ? typeError.get()
        : identify(headers, delivery.body(), fields, delivery.receivedAt());
  }

  private Identification.Identified identify(
      RequestHeaders headers, byte[] body, Fields fields, Instant receivedAt) {
    Optional<String> givenId = readId(headers, fields).filter(LabelValidator::isLabel);
    String eventType = type.read(headers, fields).orElse(DEFAULT_TYPE);
    Optional<Instant> eventTime =
        assignedTime
            .flatMap(selector -> selector.read(headers, () -> fields))
            .or(() -> time.flatMap(selector -> selector.read(headers, () -> fields)))
            .map(text -> timeFormat.flatMap(format -> format.toIso(text)).orElse(text))
            .flatMap(text -> description.parseTime(text, receivedAt));
    boolean hasUnreadableTime =
        eventTime.isEmpty()
            && time.filter(selector -> selector.hasValue(headers, fields)).isPresent();
    String hookId = redaction.map(Redaction::hookId).orElse("");
    String ownId =
        readAssignedId(fields)
            .orElseGet(() -> completeId(givenId, id.isComplete(headers, fields), eventType, body));
    Optional<String> shared = givenId.flatMap(own -> readSharedId(own, headers, fields, body));
    if (shared.isPresent()) {
      // Each subscription chooses its fields and its API version, so another body is no conflict.
      return new Identification.Identified(
          shared.get(),
          hookId,
          ownId,
          eventType,
          eventTime,
          hasUnreadableTime,
          /* retriesDiffer= */ true);
    }
    // Without a shared id, the delivery id would only repeat the event id and waste disk space.
    String deliveryId = CustomSources.isCustom(name) ? mark(headers) : givenId.orElse("");
    return new Identification.Identified(
        ownId,
        hookId,
        givenId.isEmpty() && needsId() ? CustomSources.MISSING_ID : deliveryId,
        eventType,
        eventTime,
        hasUnreadableTime,
        // If a part of the id is missing, for example because its path is mistyped, different
        // events get the same id. They must then be rejected as conflicts, which can be recovered,
        // and not dropped as duplicates.
        description.retriesDiffer() && id.isComplete(headers, fields));
  }

  @Override
  public Optional<String> statedId(RequestHeaders headers, Fields fields) {
    return readId(headers, fields);
  }

  @Override
  public Optional<String> statedType(RequestHeaders headers, Fields fields) {
    return type.read(headers, fields);
  }

  private Optional<String> readAssignedId(Fields fields) {
    return assignedId
        .map(selector -> selector.value(fields).text())
        .filter(LabelValidator::isLabel);
  }

  private String mark(RequestHeaders headers) {
    if (description.mayChangeTime()) {
      return CustomSources.TIME_MAY_CHANGE;
    }
    return headers.first(CustomSources.OWN_REQUEST_HEADER).isPresent()
        ? CustomSources.OWN_DELIVERY_ID
        : "";
  }

  /**
   * Returns the id that all subscriptions give the event, with a hash of the body in place of a
   * missing part. It is empty if it could merge different events: if the hash would not cover
   * redacted values, or if the delivery has no id but the one that it shares with others.
   */
  private Optional<String> readSharedId(
      String ownId, RequestHeaders headers, Fields fields, byte[] body) {
    if (sharedId.parts().isEmpty()
        || !id.isComplete(headers, fields)
        || sharedId.parts().get(0).read(headers, () -> fields).orElse(ownId).equals(ownId)) {
      return Optional.empty();
    }
    Optional<String> parts = sharedId.read(headers, fields).filter(text -> !text.isEmpty());
    if (!sharedId.isFilled(headers, fields)) {
      parts =
          parts
              .filter(any -> description.hiddenPaths().isEmpty())
              .map(start -> start + ContentHash.of(body));
    }
    String prefix = CustomSources.SHARED_ID_PREFIX;
    return parts.map(
        full ->
            prefix
                + (LabelValidator.isLabel(prefix + full)
                    ? full
                    : ContentHash.of(full.getBytes(UTF_8))));
  }

  private boolean needsId() {
    return !id.parts().isEmpty() && !description.optional().contains(Label.ID);
  }

  /**
   * Returns the event's id, with a hash of type and body in place of what is missing. If the id is
   * not optional, a missing part stays empty, so that a mistyped path shows as a conflict.
   */
  private String completeId(
      Optional<String> givenId, boolean hasAllParts, String eventType, byte[] body) {
    if (givenId.isPresent() && (hasAllParts || needsId())) {
      return givenId.get();
    }
    String hash = ContentHash.ofEvent(eventType, body);
    return givenId
        .map(start -> start + hash)
        .map(full -> LabelValidator.isLabel(full) ? full : ContentHash.of(full.getBytes(UTF_8)))
        .orElse(hash);
  }

  /**
   * Reads the event id. A CloudEvent's id may be any text, so it is replaced by its hash if it is
   * too long or contains characters that Hookline's ids do not allow.
   */
  private Optional<String> readId(RequestHeaders headers, Fields fields) {
    return id.read(headers, fields)
        .map(
            text ->
                !description.cloudEvents() || text.isEmpty() || LabelValidator.isLabel(text)
                    ? text
                    : ContentHash.of(text.getBytes(UTF_8)));
  }

  /**
   * Identifies one event of a batch, and never refuses it. An event without a usable type gets the
   * type {@code event}, and one without a usable id gets a hash of its type and body as its id; see
   * {@link CustomSources#MISSING_ID}.
   */
  @Override
  public Identification.Identified identifyElement(Delivery batch, byte[] element) {
    return identify(
        batch.headers(), element, fields(ContentType.JSON, element), batch.receivedAt());
  }

  /**
   * Recomputes a record's event id, type and time from the source's current description. This lets
   * a conflict be replayed after a wrong description has been corrected. HTTP headers are not
   * stored, so values that come from a header are taken from the old record.
   *
   * @return empty if the body has no valid id, or if the id has several parts and one after the
   *     first comes from a header
   */
  public Optional<WebhookRecord> reidentify(WebhookRecord record) {
    if (CustomSources.deliveryIdentity(record.identity(), record.deliveryId()).isPresent()) {
      return Optional.of(record); // a shared id never conflicts
    }
    if (id.parts().stream().skip(1).anyMatch(Selector::isHeader)) {
      return Optional.empty();
    }
    Fields fields = fields(record.contentType(), record.body());
    RequestHeaders none = name -> Optional.empty();
    Identification.Identified fromBody = identify(none, record.body(), fields, record.receivedAt());
    String eventType = type.header().isPresent() ? record.eventType() : fromBody.eventType();
    String oldId = record.identity().eventId();
    if (!needsId() && oldId.contains(":")) {
      oldId = oldId.replace(ContentHash.ofEvent(eventType, record.body()), "");
    }
    Optional<String> givenId =
        id.parts().isEmpty() ? Optional.empty() : id.readAgain(oldId, fields);
    Optional<String> eventId =
        givenId.map(LabelValidator::isLabel).orElse(!needsId())
            ? Optional.of(
                completeId(givenId, id.isComplete(none, fields), eventType, record.body()))
            : Optional.empty();
    return eventId.map(
        newId ->
            new WebhookRecord(
                new EventIdentity(
                    record.identity().org(), name, readAssignedId(fields).orElse(newId)),
                record.hookId(),
                /* deliveryId= */ mark(none),
                eventType,
                record.contentType(),
                record.receivedAt(),
                record.contentHash(),
                record.body(),
                time.filter(Selector::isHeader).isPresent()
                    ? record.eventTime()
                    : fromBody.recordTime(),
                fromBody.retriesDiffer(),
                record.batchPosition()));
  }

  private Optional<String> findAmbiguity(Delivery delivery, ContentType format, String givenId) {
    if (signedText.idHidesBody(givenId, format)) {
      return Optional.of(id + " could hold a part of the body; leave out { = \" and <");
    }
    if (format == ContentType.FORM && !signedText.isDelimitedForm(delivery.body())) {
      return Optional.of("send JSON, or a form with only the percent-encoded field 'payload'");
    }
    // The boundary between the id and the timestamp can only be ambiguous if both come from
    // headers. If one of them is in the body, that determines the other.
    return timestamp
        .filter(selector -> selector.isHeader() && signedId.filter(Selector::isHeader).isPresent())
        .flatMap(header -> header.read(delivery.headers(), Fields::new))
        .filter(signedAt -> !signedText.isPreferredSplit(givenId, signedAt))
        .map(
            signedAt ->
                "the id could hold a part of "
                    + signedAt
                    + "; set 'milliseconds' to true if, and only if, the timestamp has 13 digits");
  }

  @Override
  public String eventId(OutgoingWebhook webhook) {
    if (id.parts().isEmpty()) {
      return ContentHash.ofEvent(
          type.parts().isEmpty() ? DEFAULT_TYPE : webhook.eventType(), webhook.body());
    }
    RequestHeaders headers = header -> Optional.of(webhook.deliveryId());
    Fields fields = fields(ContentType.JSON, webhook.body());
    Optional<String> givenId = id.read(headers, fields).filter(LabelValidator::isLabel);
    if (needsId()) {
      return givenId.orElse(webhook.deliveryId());
    }
    return completeId(
        givenId,
        id.isComplete(headers, fields),
        type.header().isPresent()
            ? webhook.eventType()
            : type.read(headers, fields).orElse(DEFAULT_TYPE),
        webhook.body());
  }

  /**
   * Returns the path of the body field with the event type, or an empty {@code Optional} if the
   * type is in a header. For a source without event types, the path is the empty string, which
   * matches no field.
   */
  @Override
  public Optional<String> eventTypeField() {
    return type.parts().isEmpty()
        ? Optional.of("")
        : Optional.of(type.parts().get(0).name()).filter(any -> type.header().isEmpty());
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return PathTree.of(List.of());
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return ExtractedEvent.at(Optional.empty());
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    Map<String, String> headers = new LinkedHashMap<>();
    long signedAt =
        description.milliseconds()
            ? webhook.sentAt().toEpochMilli()
            : webhook.sentAt().getEpochSecond();
    timestamp.ifPresent(selector -> selector.write(headers, Long.toString(signedAt)));
    id.parts().forEach(selector -> selector.write(headers, webhook.deliveryId()));
    type.header().ifPresent(selector -> selector.write(headers, webhook.eventType()));
    time.ifPresent(selector -> selector.write(headers, webhook.sentAt().toString()));
    if (description.usesToken()) {
      headers.put("Authorization", "Bearer " + secret.reveal());
      return headers;
    }
    Message message = message(header -> Optional.ofNullable(headers.get(header)), webhook.body());
    scheme.sign(headers, message, secret);
    return headers;
  }

  private Message message(RequestHeaders headers, byte[] body) {
    Supplier<Fields> fields = () -> fields(ContentType.JSON, body);
    return new Message(
        signedId.flatMap(selector -> selector.read(headers, fields)).orElse(""),
        timestamp
            .filter(selector -> description.signed().contains(SourceDescription.TIMESTAMP))
            .flatMap(selector -> selector.read(headers, fields))
            .orElse(""),
        body);
  }

  /** Reads the fields that the description refers to. For a malformed body, all are absent. */
  private Fields fields(ContentType contentType, byte[] body) {
    try {
      return paths.isEmpty() ? new Fields() : FieldReader.read(contentType, body, pathTree);
    } catch (MalformedBodyException e) {
      return new Fields();
    }
  }

  /** Event ids depend on this rule: if one described field cannot be decoded, all are absent. */
  private Fields fields(ParsedBody body) {
    return body.isDecodable() ? body.fields() : fields(ContentType.JSON, body.json());
  }
}
