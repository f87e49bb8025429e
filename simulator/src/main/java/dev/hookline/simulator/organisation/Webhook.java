package dev.hookline.simulator.organisation;

import java.time.Instant;

/**
 * A webhook as the provider would send it, unsigned.
 *
 * @param source {@code github} or {@code jira}
 * @param eventType such as {@code pull_request} or {@code jira:issue_created}
 * @param deliveryId a UUID, which stays the same when the simulation is repeated
 * @param at when the event happened
 * @param body JSON in UTF-8; the array is not copied
 */
public record Webhook(
    String source, String eventType, String deliveryId, Instant at, byte[] body) {}
