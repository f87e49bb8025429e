package dev.hookline.provider;

import java.time.Instant;
import java.util.Objects;

/**
 * A webhook to be sent as its provider would send it: by the command, the demo and the chaos suite.
 *
 * @param eventType the provider's event type
 * @param deliveryId the provider's id of the delivery; empty where it gives none
 * @param hookId the provider's id of the hook; not used where it gives none
 * @param body the bytes to send
 * @param sentAt the time of this attempt
 */
public record OutgoingWebhook(
    String eventType, String deliveryId, String hookId, byte[] body, Instant sentAt) {

  /** Checks that nothing is null. */
  public OutgoingWebhook {
    Objects.requireNonNull(eventType, "eventType");
    Objects.requireNonNull(deliveryId, "deliveryId");
    Objects.requireNonNull(hookId, "hookId");
    Objects.requireNonNull(body, "body");
    Objects.requireNonNull(sentAt, "sentAt");
  }
}
