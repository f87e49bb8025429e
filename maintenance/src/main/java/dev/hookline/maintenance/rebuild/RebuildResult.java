package dev.hookline.maintenance.rebuild;

import java.time.Duration;
import java.util.List;

/**
 * What a rebuild did.
 *
 * @param events events whose objects were recomputed
 * @param withoutPayload events whose payload was too large, has expired or was erased; their
 *     objects stay
 * @param unreadable events whose provider cannot read the payload; their objects stay
 * @param unreadableExamples the identities of up to five unreadable events
 * @param corrected outdated rows that were visible to queries, and were replaced or removed
 * @param duration the time of all steps
 */
public record RebuildResult(
    long events,
    long withoutPayload,
    long unreadable,
    List<String> unreadableExamples,
    long corrected,
    Duration duration) {

  /** Returns the average rate at which {@link #events} were processed. */
  public long eventsPerSecond() {
    return events * 1_000 / Math.max(1, duration.toMillis());
  }
}
