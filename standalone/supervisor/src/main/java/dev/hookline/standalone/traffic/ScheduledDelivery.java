package dev.hookline.standalone.traffic;

import dev.hookline.clients.gateway.Request;
import java.time.Duration;

/**
 * A delivery together with the schedule on which {@link Traffic} sends it and its duplicate.
 *
 * @param delay the wait before the first attempt, which lets deliveries arrive out of order
 * @param repeated the duplicate's request, which has the same event but may come from another hook
 * @param repeat when the duplicate is sent
 * @param pause the wait between the first response and a duplicate that is sent {@link
 *     Repeat#AFTER_RESPONSE}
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
    /** The first attempt is made when {@link Traffic} ends, after all other deliveries. */
    AT_END
  }

  /** When a delivery is sent a second time, whatever its first response was. */
  public enum Repeat {
    NEVER,
    /** The duplicate is sent at the same time as the original. */
    AT_ONCE,
    AFTER_RESPONSE,
    /** When {@link Traffic} ends. */
    AT_END
  }

  /**
   * Returns a delivery that is sent without delay, and whose duplicate, if any, is the same
   * request.
   */
  public static ScheduledDelivery now(DeliverySpec spec, Request request, Repeat repeat) {
    return new ScheduledDelivery(
        spec, request, Start.NOW, Duration.ZERO, request, repeat, Duration.ZERO);
  }
}
