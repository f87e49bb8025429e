package dev.hookline.clients.gateway;

import dev.hookline.config.Secret;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One webhook as a provider would send it.
 *
 * @param provider determines the request's path, headers and signature
 * @param org the organisation in the URL
 * @param hookId the id of the webhook's configuration at the provider, such as GitHub's hook id
 * @param body the bytes to send and to sign
 */
public record OutgoingDelivery(
    Provider provider,
    String org,
    String eventType,
    String deliveryId,
    String hookId,
    String contentType,
    byte[] body) {

  /** Creates a delivery, and looks up its provider by the source's name in {@link Providers}. */
  public OutgoingDelivery(
      String source,
      String org,
      String eventType,
      String deliveryId,
      String hookId,
      String contentType,
      byte[] body) {
    this(
        Providers.find(source).orElseThrow(),
        org,
        eventType,
        deliveryId,
        hookId,
        contentType,
        body);
  }

  /** Returns the provider's name. */
  public String source() {
    return provider.name();
  }

  /** Creates the delivery of an event that was read from a provider's API. */
  public static OutgoingDelivery imported(
      String source, String org, String eventType, String eventId, String json) {
    return new OutgoingDelivery(
        source,
        org,
        eventType,
        eventId,
        "import",
        "application/json",
        json.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the deduplication key (organisation, source, event id) that the gateway will assign.
   */
  public EventIdentity identity() {
    return new EventIdentity(org, source(), provider.eventId(webhook()));
  }

  /**
   * Builds the signed request that the provider sends.
   *
   * @param secret the hook's secret
   */
  public Request request(String secret) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Content-Type", contentType);
    headers.putAll(provider.sign(webhook(), new Secret(secret)));
    return new Request(provider.path(org, eventType), headers, body, 1);
  }

  private OutgoingWebhook webhook() {
    return new OutgoingWebhook(eventType, deliveryId, hookId, body, Instant.now());
  }

  /** Omits the body, which must not be logged. */
  @Override
  public String toString() {
    return identity() + " (" + eventType + ", " + body.length + " bytes)";
  }
}
