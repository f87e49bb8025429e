package dev.hookline.clients.progress;

import dev.hookline.clients.kafka.OffsetRanges;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Determines the time up to which a consumer has read a topic. It keeps markers, each a time with
 * the topic's end offsets at that time, and compares the consumer's offsets with them. Record
 * timestamps are not used, because they come from the gateways' clocks. Not thread-safe.
 *
 * @param <T> a time on the caller's clock
 */
public final class EndMarkers<T> {

  private static final int MAX_MARKERS = 256;

  private record Marker<T>(T time, OffsetRanges log) {}

  /** Oldest first. */
  private final Deque<Marker<T>> markers = new ArrayDeque<>();

  /**
   * Adds a marker, or replaces the newest one if there are 256 already. Markers from before the
   * topic was recreated or truncated are dropped.
   *
   * @param log the topic's offsets, which must include every event accepted before {@code time}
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
   * Removes the markers that a consumer has reached, given its next offset in each partition.
   * Returns the time of the newest removed marker; empty if none was removed.
   */
  public Optional<T> removeReachedBy(Map<Integer, Long> offsets) {
    Optional<T> newest = Optional.empty();
    while (!markers.isEmpty() && markers.getFirst().log().isReachedBy(offsets)) {
      newest = Optional.of(markers.removeFirst().time());
    }
    return newest;
  }

  /** Returns the offsets of the oldest remaining marker. */
  public Optional<OffsetRanges> oldest() {
    return Optional.ofNullable(markers.peekFirst()).map(Marker::log);
  }
}
