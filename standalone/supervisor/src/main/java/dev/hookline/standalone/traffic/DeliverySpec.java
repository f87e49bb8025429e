package dev.hookline.standalone.traffic;

import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentHash;
import java.util.Map;

/**
 * What a delivery contains, and what Hookline must store for it. The expected values are computed
 * independently of the job, so that checks can compare them with the stored rows.
 *
 * @param identity {@code org:source:eventId}
 * @param org the organisation in the URL
 * @param source such as {@code github} or {@code jira}
 * @param eventType the provider's event type
 * @param bodyHash SHA-256 of the body as sent, lower-case hex
 * @param payloadHash SHA-256 of the JSON in the body (for a form, of its payload field), lower-case
 *     hex
 * @param payloadBytes size of the body as sent, in bytes
 * @param payloadTimeMillis the payload's event time in epoch millis; 0 if it has none
 * @param expectation the required outcome
 * @param person the person whose hourly activity it counts towards; empty for no person
 * @param contributions the amount that it adds to each metric of the hourly activity; see
 *     docs/reference/events.md#hourly-activity-per-person
 */
public record DeliverySpec(
    String identity,
    String org,
    String source,
    String eventType,
    String bodyHash,
    String payloadHash,
    long payloadBytes,
    long payloadTimeMillis,
    Expectation expectation,
    String person,
    Map<String, Long> contributions) {

  public enum Expectation {
    /** The delivery must result in exactly one row in {@code v_events}. */
    ROW,
    /**
     * The gateway must accept the delivery, but the job must store it in {@code v_rejected_events}
     * instead of counting it.
     */
    REJECTED,
    /** The gateway must refuse the delivery, so it gets no 2xx and no row in any table. */
    REFUSED
  }

  public DeliverySpec {
    contributions = Map.copyOf(contributions);
  }

  /**
   * Creates the spec of a JSON delivery that has no event time and counts towards no person's
   * hourly activity.
   */
  public static DeliverySpec of(OutgoingDelivery delivery, Expectation expectation) {
    String hash = ContentHash.of(delivery.body());
    return new DeliverySpec(
        delivery.identity().toString(),
        delivery.org(),
        delivery.source(),
        delivery.eventType(),
        hash,
        hash,
        delivery.body().length,
        0,
        expectation,
        "",
        Map.of());
  }
}
