package dev.hookline.clients.progress;

import dev.hookline.clients.kafka.OffsetRanges;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers where the log ended at earlier times, so that an offset can be turned into a time
 * without the timestamps of the records, which come from the gateways' clocks. Not thread-safe.
 *
 * @param <T> a time on the caller's clock
 */
public final class EndMarkers<T> {

  private static final int MAX_MARKERS = 256;

  private record Marker<T>(T time, OffsetRanges log) {}

  /** Oldest first. */
  private final Deque<Marker<T>> markers = new ArrayDeque<>();

  /**
   * Adds a marker. If there are too many, it replaces the newest.
   *
   * @param time every event that was accepted before it must be in {@code log}
   */
  public void add(T time, OffsetRanges log) {
    markers.removeIf(old -> !isContinuedBy(old.log(), log));
    if (markers.size() == MAX_MARKERS) {
      markers.removeLast();
    }
    markers.addLast(new Marker<>(time, log));
  }

  /** A topic that was recreated or truncated may never reach the ends of an old marker. */
  private static boolean isContinuedBy(OffsetRanges old, OffsetRanges log) {
    return old.topicId().equals(log.topicId()) && old.isReachedBy(log.ends());
  }

  /** Removes the markers that these next offsets have reached, and returns the newest's time. */
  public Optional<T> removeReachedBy(Map<Integer, Long> offsets) {
    Optional<T> newest = Optional.empty();
    while (!markers.isEmpty() && markers.getFirst().log().isReachedBy(offsets)) {
      newest = Optional.of(markers.removeFirst().time());
    }
    return newest;
  }

  /** Returns the ranges of the oldest marker that has not been reached. */
  public Optional<OffsetRanges> oldest() {
    return Optional.ofNullable(markers.peekFirst()).map(Marker::log);
  }
}
