package dev.hookline.clients.progress;

import dev.hookline.clients.kafka.OffsetRanges;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers a topic's end offsets at earlier times, so that a consumer's offsets can be converted
 * to the time up to which it has read. Record timestamps are not used for that, because they come
 * from the gateways' clocks. Not thread-safe.
 *
 * @param <T> a time on the caller's clock
 */
public final class EndMarkers<T> {

  private static final int MAX_MARKERS = 256;

  private record Marker<T>(T time, OffsetRanges log) {}

  /** Oldest first. */
  private final Deque<Marker<T>> markers = new ArrayDeque<>();

  /**
   * Adds a marker, which is a time with the topic's end offsets at that time. If there are 256
   * markers already, the new one replaces the newest.
   *
   * @param time a time such that {@code log} contains every event that was accepted earlier
   */
  public void add(T time, OffsetRanges log) {
    markers.removeIf(old -> !isContinuedBy(old.log(), log));
    if (markers.size() == MAX_MARKERS) {
      markers.removeLast();
    }
    markers.addLast(new Marker<>(time, log));
  }

  /**
   * Returns false if the topic was recreated or truncated since the old marker, because a consumer
   * may then never reach the marker's offsets.
   */
  private static boolean isContinuedBy(OffsetRanges old, OffsetRanges log) {
    return old.topicId().equals(log.topicId()) && old.isReachedBy(log.ends());
  }

  /**
   * Returns the latest recorded time whose end offsets a consumer at these offsets has reached, and
   * removes the markers up to that time. Empty if the consumer has reached no marker.
   */
  public Optional<T> removeReachedBy(Map<Integer, Long> offsets) {
    Optional<T> newest = Optional.empty();
    while (!markers.isEmpty() && markers.getFirst().log().isReachedBy(offsets)) {
      newest = Optional.of(markers.removeFirst().time());
    }
    return newest;
  }

  /** Returns the oldest recorded offsets that the consumer has not reached yet. */
  public Optional<OffsetRanges> oldest() {
    return Optional.ofNullable(markers.peekFirst()).map(Marker::log);
  }
}
