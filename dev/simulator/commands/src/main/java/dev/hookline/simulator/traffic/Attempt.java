package dev.hookline.simulator.traffic;

import dev.hookline.clients.gateway.AttemptOutcome;

/**
 * One attempt to send a delivery, and its outcome.
 *
 * @param identity the identity of the {@link DeliverySpec}
 * @param number 1 for the first attempt of its identity
 * @param gateway which gateway it was sent to: 1, 2 …
 * @param startMillis before the first byte was sent, epoch millis
 * @param endMillis when the outcome was known, epoch millis
 * @param outcome what the sender knows
 * @param status HTTP status; 0 when there was no response
 * @param detail the start of a response that is no 2xx, or the reason why there was none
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
