package dev.hookline.chaos.checker;

import dev.hookline.standalone.traffic.DeliverySpec;

/**
 * Computes the hour to which an event belongs, and whether the event is late. The rules come from
 * docs/reference/events.md#hourly-activity-per-person, and are implemented here independently of
 * the production code.
 */
final class EventHours {

  private static final long HOUR_MILLIS = 3_600_000;

  private static final long ALLOWED_LATENESS_MILLIS = 4 * 24 * HOUR_MILLIS;

  private EventHours() {}

  static long hourOf(long millis) {
    return millis - Math.floorMod(millis, HOUR_MILLIS);
  }

  /** Returns the payload's time, or the time of receipt if the payload has none. */
  static long eventTime(DeliverySpec spec, long receivedAtMillis) {
    return spec.payloadTimeMillis() > 0 ? spec.payloadTimeMillis() : receivedAtMillis;
  }

  /** Returns whether an event was received four days or more after the end of its hour. */
  static boolean isLate(DeliverySpec spec, long receivedAtMillis) {
    long end = hourOf(eventTime(spec, receivedAtMillis)) + HOUR_MILLIS;
    return receivedAtMillis >= end + ALLOWED_LATENESS_MILLIS;
  }
}
