package dev.hookline.maintenance.rebuild;

import java.time.Duration;
import java.util.List;

/**
 * What a rebuild did.
 *
 * @param events events whose objects were made again
 * @param withoutPayload events whose payload was too large, has expired or was erased; their
 *     objects stay
 * @param unreadable events whose provider cannot read the payload; their objects stay
 * @param unreadableExamples the identities of up to five unreadable events
 * @param corrected rows that readers saw and that were replaced or removed
 * @param duration the time of all steps
 */
public record RebuildResult(
    long events,
    long withoutPayload,
    long unreadable,
    List<String> unreadableExamples,
    long corrected,
    Duration duration) {

  /** Returns {@link #events} for each second of the duration. */
  public long eventsPerSecond() {
    return events * 1_000 / Math.max(1, duration.toMillis());
  }
}
