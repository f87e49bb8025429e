package dev.hookline.provider;

import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.Subject;
import java.time.Instant;
import java.util.Optional;

/**
 * The values that a provider extracts from a payload.
 *
 * @param time the event time; empty if the payload has none
 * @param credit what the event adds to the hourly counts; ignored if the time is empty or in the
 *     future
 */
public record ExtractedEvent(Subject subject, Optional<Instant> time, Credit credit) {

  /**
   * Creates a result that has only an event time, with no repository or actor. The event adds
   * nothing to the hourly counts.
   */
  public static ExtractedEvent at(Optional<Instant> time) {
    return new ExtractedEvent(new Subject("", 0, "", Actor.NONE, ""), time, Credit.NOTHING);
  }
}
