package dev.hookline.provider;

import java.util.List;

/**
 * Maps an event type and action to the fields that hold the event time.
 *
 * @param eventType the provider's event type, or {@link #ANY}
 * @param when the event's action, a special case such as {@code closed, merged}, or {@link #ANY}
 * @param paths the fields, in order of preference; empty if the payload has no time
 */
public record EventTimeRule(String eventType, String when, List<String> paths) {
  /** The wildcard that matches every event type or action without a rule of its own. */
  public static final String ANY = "any";

  public static EventTimeRule rule(String eventType, String when, String... paths) {
    return new EventTimeRule(eventType, when, List.of(paths));
  }
}
