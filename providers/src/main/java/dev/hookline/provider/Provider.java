package dev.hookline.provider;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.settings.Secret;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one webhook provider does in its own way. The gateway verifies and identifies, the job reads
 * the payload, and the tools sign what they send. {@link Providers} has the list.
 *
 * <p>Implementations hold no state, and every answer is a function of the arguments: a retry, a
 * redelivery and a replay must have the same identity and the same meaning.
 */
public interface Provider {

  /**
   * The name in URLs, in the gateway's configuration, in identities and in the column {@code
   * source}.
   *
   * @return as {@link dev.hookline.contract.EventIdentity#isSource} demands
   */
  String name();

  /**
   * Checks a configured secret, so that a gateway does not start with one that can match nothing.
   *
   * @param secret as configured
   * @return what is wrong with it, without the secret; empty when it can be used
   */
  default Optional<String> validateSecret(Secret secret) {
    return Optional.empty();
  }

  /**
   * Checks the headers of the signature before the body is read: what is unsigned costs no memory.
   *
   * @param headers of the request
   * @param receivedAt when they came
   * @return what is missing or malformed, for the sender; empty when the body may be read
   */
  Optional<String> validateSignatureHeaders(RequestHeaders headers, Instant receivedAt);

  /**
   * Says whether the raw body was signed with one of the secrets.
   *
   * @param delivery one without a {@link #validateSignatureHeaders}
   * @param secrets the organisation's current ones, more than one while they are being changed
   * @return false when it was not, and without secrets
   */
  boolean verifySignature(Delivery delivery, List<Secret> secrets);

  /**
   * Finds out which event a delivery is.
   *
   * @param delivery one whose signature holds and whose JSON is well-formed
   * @param contentType how the body carries its JSON
   * @return the identity's parts, or what is missing
   */
  Identification identify(Delivery delivery, ContentType contentType);

  /**
   * The field of the body that holds the event's type, with dots between nested names.
   *
   * @return empty where a header holds it
   */
  Optional<String> eventTypeField();

  /**
   * What must be read of a payload.
   *
   * @param eventType known or not
   * @return never null
   */
  PathTree requiredFields(String eventType);

  /**
   * The object without which an event of a type that is counted means nothing.
   *
   * @param eventType known or not
   * @return its path, which {@link #requiredFields} holds; empty for all other types
   */
  default Optional<String> mainObject(String eventType) {
    return Optional.empty();
  }

  /**
   * Reads what a payload says.
   *
   * @param eventType known or not
   * @param fields the values at the wanted paths
   * @return never null
   */
  ExtractedEvent extract(String eventType, Fields fields);

  /**
   * The headers that the provider sends, signature included, without the content type.
   *
   * @param webhook what to send
   * @param secret one without a {@link #validateSecret}
   * @return header name to value
   */
  Map<String, String> sign(OutgoingWebhook webhook, Secret secret);
}
