package dev.hookline.provider;

import java.time.Instant;

/**
 * A webhook to sign and send in a provider's format.
 *
 * @param deliveryId empty if the provider sends none
 * @param hookId ignored if the provider sends none
 * @param sentAt the time of this attempt
 */
public record OutgoingWebhook(
    String eventType, String deliveryId, String hookId, byte[] body, Instant sentAt) {}
