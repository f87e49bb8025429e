package dev.hookline.standalone.traffic;

import dev.hookline.clients.gateway.AttemptOutcome;

/**
 * One attempt to send a delivery, and its outcome.
 *
 * @param identity the identity of the {@link DeliverySpec}
 * @param number 1 for the first attempt of its identity
 * @param gateway the number of the gateway that it was sent to, starting at 1
 * @param startMillis the time just before the request was sent, in epoch millis
 * @param endMillis the time at which the outcome was known, in epoch millis
 * @param outcome whether the gateway has accepted the delivery, as far as the sender can tell
 * @param status HTTP status; 0 when there was no response
 * @param detail the beginning of a non-2xx response's body, or the reason why there was no response
 */
public record Attempt(
    String identity,
    int number,
    int gateway,
    long startMillis,
    long endMillis,
    AttemptOutcome outcome,
    int status,
    String detail) {}
