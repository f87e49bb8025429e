package dev.hookline.simulator.traffic;

import dev.hookline.clients.gateway.Request;
import java.time.Duration;

/**
 * A delivery and when its provider sends it.
 *
 * @param spec what it means
 * @param request what is sent
 * @param start when the first attempt is made
 * @param delay before the first attempt, so that deliveries overtake each other
 * @param repeated what is sent the second time: the same event, perhaps from another hook
 * @param repeat when it is sent the second time
 * @param pause between the first answer and a repeat {@link Repeat#AFTER_RESPONSE}
 */
public record ScheduledDelivery(
    DeliverySpec spec,
    Request request,
    Start start,
    Duration delay,
    Request repeated,
    Repeat repeat,
    Duration pause) {

  /** When the first attempt is made. */
  public enum Start {
    NOW,
    /** When {@link Traffic} ends, after all other deliveries. */
    AT_END
  }

  /** When a delivery is sent a second time, whatever its first answer was. */
  public enum Repeat {
    NEVER,
    /** Together with the first. */
    AT_ONCE,
    AFTER_RESPONSE,
    /** When {@link Traffic} ends. */
    AT_END
  }

  /** A delivery that is sent now, and perhaps a second time. */
  public static ScheduledDelivery now(DeliverySpec spec, Request request, Repeat repeat) {
    return new ScheduledDelivery(
        spec, request, Start.NOW, Duration.ZERO, request, repeat, Duration.ZERO);
  }
}
