package dev.hookline.provider;

import java.time.Instant;
import java.util.Objects;

/**
 * A webhook to sign and send in a provider's format.
 *
 * @param deliveryId empty if the provider sends none
 * @param hookId ignored if the provider sends none
 * @param sentAt the time of this attempt
 */
public record OutgoingWebhook(
    String eventType, String deliveryId, String hookId, byte[] body, Instant sentAt) {

  public OutgoingWebhook {
    Objects.requireNonNull(eventType, "eventType");
    Objects.requireNonNull(deliveryId, "deliveryId");
    Objects.requireNonNull(hookId, "hookId");
    Objects.requireNonNull(body, "body");
    Objects.requireNonNull(sentAt, "sentAt");
  }
}
