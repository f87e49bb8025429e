package dev.hookline.simulator.traffic;

import dev.hookline.clients.gateway.Request;
import java.time.Duration;

/**
 * A delivery and its schedule.
 *
 * @param delay before the first attempt, so that deliveries overtake each other
 * @param repeated the request of the duplicate: the same event, perhaps from another hook
 * @param repeat when the duplicate is sent
 * @param pause between the first response and a duplicate sent {@link Repeat#AFTER_RESPONSE}
 */
public record ScheduledDelivery(
    DeliverySpec spec,
    Request request,
    Start start,
    Duration delay,
    Request repeated,
    Repeat repeat,
    Duration pause) {

  public enum Start {
    NOW,
    /** When {@link Traffic} ends, after all other deliveries. */
    AT_END
  }

  /** When a delivery is sent a second time, whatever its first response was. */
  public enum Repeat {
    NEVER,
    /** Together with the first. */
    AT_ONCE,
    AFTER_RESPONSE,
    /** When {@link Traffic} ends. */
    AT_END
  }

  /** Returns a delivery that is sent now, and perhaps a second time. */
  public static ScheduledDelivery now(DeliverySpec spec, Request request, Repeat repeat) {
    return new ScheduledDelivery(
        spec, request, Start.NOW, Duration.ZERO, request, repeat, Duration.ZERO);
  }
}
