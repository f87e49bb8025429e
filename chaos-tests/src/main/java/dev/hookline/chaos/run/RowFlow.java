package dev.hookline.chaos.run;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** The times at which each partition got new rows. Thread-safe. */
final class RowFlow {

  /** A longer time between two rows is a stall. It is three checkpoint intervals. */
  private static final Duration MAX_GAP = Duration.ofSeconds(15);

  /** Rows that were under way may still arrive after a fault, so a stall can begin this late. */
  private static final Duration MAX_STALL_DELAY = Duration.ofSeconds(30);

  private final List<? extends NavigableSet<Instant>> partitions;

  RowFlow(int partitionCount) {
    partitions =
        Stream.generate(ConcurrentSkipListSet<Instant>::new).limit(partitionCount).toList();
  }

  void add(int partition, Instant time) {
    partitions.get(partition).add(time);
  }

  /** Returns the time from {@code start} until all partitions get rows, or empty if one waits. */
  Optional<Duration> timeUntilFlowing(Instant start, Instant now) {
    Instant latest = start;
    for (NavigableSet<Instant> times : partitions) {
      Instant flowing = times.higher(start);
      if (flowing == null || now.isAfter(times.last().plus(MAX_GAP))) {
        return Optional.empty();
      }
      for (Instant time : times.subSet(start, start.plus(MAX_STALL_DELAY))) {
        Instant next = times.higher(time);
        if (next != null && next.isAfter(time.plus(MAX_GAP))) {
          flowing = next;
        }
      }
      latest = flowing.isAfter(latest) ? flowing : latest;
    }
    return Optional.of(Duration.between(start, latest));
  }
}
