package dev.hookline.provider;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.custom.Redaction;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The provider-specific handling of webhooks. The gateway uses it to verify and identify
 * deliveries, and the job to extract values from payloads. Tools that send webhooks in the
 * provider's format use it to sign their requests. {@link Providers} lists the implementations.
 *
 * <p>Implementations are stateless and deterministic: a retry, a redelivery and a replay must give
 * the same identity and the same values.
 */
public interface Provider {

  /**
   * Returns the name used in URLs, settings, identities and the {@code source} column. It must
   * satisfy {@link dev.hookline.contract.EventIdentity#isSource}.
   */
  String name();

  /** Returns the URL path at which the gateway receives an organisation's events of this type. */
  default String path(String org, String eventType) {
    return "/webhooks/" + name() + "/" + org;
  }

  /**
   * Returns the optional parts of the sender's protocol, such as its handshake and its batches. A
   * provider that is written in Java has none.
   */
  default SourceDescription description() {
    return SourceDescription.EMPTY;
  }

  /** Returns whether a body may be compressed with gzip. */
  default boolean acceptsGzip() {
    return false;
  }

  /** Returns whether senders present the secret itself, instead of a signature of the body. */
  default boolean usesBearerToken() {
    return false;
  }

  /**
   * Validates a configured secret, so that a gateway does not start with a secret that can never
   * match.
   *
   * @return an error that does not quote the secret; empty if the secret is valid
   */
  default Optional<String> validateSecret(Secret secret) {
    return Optional.empty();
  }

  /**
   * Validates the signature headers before the body is read, so that an unsigned request is refused
   * without buffering its body.
   *
   * @return an error for the sender; empty if the headers are valid
   */
  Optional<SignatureError> validateSignatureHeaders(RequestHeaders headers, Instant receivedAt);

  /**
   * Returns whether the raw body was signed with one of the secrets or, for a provider that
   * {@linkplain #usesBearerToken uses a bearer token}, whether the token is one of them.
   *
   * @param delivery must have passed {@link #validateSignatureHeaders}
   * @param secrets the current secrets; more than one during a rotation
   */
  boolean verifySignature(Delivery delivery, List<Secret> secrets);

  /**
   * Validates the fields of a body whose signature is valid, but which may still be malformed JSON.
   * Implement this only if the sender can correct its request. A third party's webhook should be
   * accepted as it is.
   *
   * @return an error for the sender; empty if the body is valid
   */
  default Optional<String> validateBody(Delivery delivery, ContentType contentType) {
    return Optional.empty();
  }

  /**
   * Returns the fields that the gateway reads in its one pass over a body: those for {@link
   * #validateTimestamp} and {@link #identify}, and those from which {@link #extract} takes the
   * time. The default is right if the {@link #requiredFields} include them for every event type.
   */
  default PathTree gatewayFields(RequestHeaders headers) {
    return requiredFields("");
  }

  /**
   * Validates the signature's timestamp, for providers that put it in the body instead of a header.
   *
   * @param delivery has a valid signature and well-formed JSON
   * @return an error for the sender; empty if the delivery is recent
   */
  default Optional<SignatureError> validateTimestamp(Delivery delivery, ParsedBody body) {
    return Optional.empty();
  }

  /**
   * Identifies the event of a delivery that has a valid signature and well-formed JSON. If two
   * configured webhooks deliver the same event, both deliveries must get the same event id.
   */
  Identification identify(Delivery delivery, ParsedBody body);

  /**
   * Returns the fields in which the sender includes its users' credentials. Their values are
   * removed once the event is identified, and before anything is stored.
   */
  default Optional<Credentials> credentials() {
    return Optional.empty();
  }

  /**
   * Returns the id that a request states, even if the request is invalid, to list it as refused.
   *
   * @param fields the {@link #gatewayFields}; empty if the body was not read
   */
  default Optional<String> statedId(RequestHeaders headers, Fields fields) {
    return headers.deliveryId();
  }

  /** Like {@link #statedId}, for the event type. */
  default Optional<String> statedType(RequestHeaders headers, Fields fields) {
    return eventTypeField().map(path -> fields.value(path).text()).or(headers::eventType);
  }

  /** Returns the redaction to apply to each payload, or empty if payloads are stored unchanged. */
  default Optional<Redaction> redaction() {
    return Optional.empty();
  }

  /**
   * Identifies one element of a batch, or a redacted payload. It is called only if the provider has
   * batches or a {@link #redaction}.
   */
  default Identification.Identified identifyElement(Delivery batch, byte[] element) {
    throw new UnsupportedOperationException(name() + " has neither batches nor a redaction");
  }

  /** Adds the fields that the sender expects to the response for stored events. */
  default void addResponseFields(ObjectNode response) {}

  /** Parses a body and identifies its event. A malformed body is unidentified. */
  default Identification identify(Delivery delivery, ContentType contentType) {
    try {
      return identify(
          delivery,
          FieldReader.parse(contentType, delivery.body(), gatewayFields(delivery.headers())));
    } catch (MalformedBodyException e) {
      return new Identification.Unidentified(
          Identification.Unidentified.Cause.INVALID, e.getMessage());
    }
  }

  /**
   * Predicts the event id that {@link #identify} will give to an outgoing JSON webhook. The default
   * is right for providers that use {@link Identification#byContent}.
   */
  default String eventId(OutgoingWebhook webhook) {
    return Identification.contentId(webhook.deliveryId(), webhook.eventType(), webhook.body());
  }

  /**
   * Returns the dotted path of the body field that holds the event type, or empty if the type is in
   * a header or the URL.
   */
  default Optional<String> eventTypeField() {
    return Optional.empty();
  }

  /**
   * Returns the fields that {@link #extract} and {@link #objects} read. Only these fields are
   * parsed, so any other reads as absent. Despite the name, a payload need not contain them.
   *
   * @param eventType may be unknown to the provider
   */
  PathTree requiredFields(String eventType);

  /**
   * Returns the path of the payload's main JSON object, such as {@code pull_request}. The job
   * rejects the event if the value at that path is neither an object nor null.
   *
   * @return a path from {@link #requiredFields}; empty for event types that add nothing to the
   *     hourly counts
   */
  default Optional<String> mainObject(String eventType) {
    return Optional.empty();
  }

  /**
   * Validates a payload in the job, before {@link #extract} and {@link #objects} read it.
   *
   * @return the reason for rejecting the payload, which must not quote it; empty if it is readable
   */
  default Optional<String> validatePayload(String eventType, Fields fields) {
    return Optional.empty();
  }

  /**
   * Extracts the subject, time and metric counts from a payload.
   *
   * @param eventType may be unknown to the provider
   * @param fields the values of the {@link #requiredFields}
   */
  ExtractedEvent extract(String eventType, Fields fields);

  /**
   * Returns the objects that an event is about, such as a pull request, each at most once. The
   * normalizer adds the accounts and the repository. If the payload lacks an object's id or time,
   * that object is left out without an error.
   */
  default List<ModelObject> objects(ParsedEvent event) {
    return List.of();
  }

  /**
   * Returns the accounts that a payload names, such as assignees and requested reviewers, whether
   * or not they caused the event. Of two entries with the same id the first counts, and entries
   * without an id or a login are ignored.
   */
  default List<Actor> namedAccounts(Fields fields) {
    return List.of();
  }

  /**
   * Returns the time that an earlier release read from this payload, if its rule for that has
   * changed since. A stored event keeps its time, so this is where a redelivery finds its row.
   */
  default Optional<Instant> formerTime(String eventType, Fields fields) {
    return Optional.empty();
  }

  /**
   * Returns the keys by which {@code hookline import} recognises that this event is already stored.
   * The event's own key comes first. Any other keys belong to events that no longer need to be
   * imported; for example, a push has a key for each of its commits.
   *
   * @return empty if the type is not imported, or the payload lacks a part of the key
   */
  default List<EventKey> importKeys(String eventType, Fields fields) {
    return List.of();
  }

  /**
   * Returns the default branch of the event's repository; empty if the payload does not name it.
   */
  default String defaultBranch(Fields fields) {
    return "";
  }

  /**
   * Returns the headers that the provider would send, with the signature and without Content-Type.
   *
   * @param secret must have passed {@link #validateSecret}
   */
  Map<String, String> sign(OutgoingWebhook webhook, Secret secret);
}
