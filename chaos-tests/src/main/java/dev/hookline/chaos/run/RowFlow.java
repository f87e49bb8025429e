package dev.hookline.chaos.run;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * Records when ClickHouse got new rows from each Kafka partition, to measure how long a fault
 * interrupts the flow of rows. Thread-safe.
 */
final class RowFlow {

  /**
   * The longest gap between two rows that does not count as a stall. It equals three checkpoint
   * intervals.
   */
  private static final Duration MAX_GAP = Duration.ofSeconds(15);

  /**
   * How long after a fault a gap between rows may begin and still be attributed to that fault. The
   * gap can begin late, because rows that were in flight still arrive.
   */
  private static final Duration MAX_STALL_DELAY = Duration.ofSeconds(30);

  private final List<? extends NavigableSet<Instant>> partitions;

  RowFlow(int partitionCount) {
    partitions =
        Stream.generate(ConcurrentSkipListSet<Instant>::new).limit(partitionCount).toList();
  }

  void add(int partition, Instant time) {
    partitions.get(partition).add(time);
  }

  /**
   * Returns how long after {@code start} rows from all partitions were arriving again, or empty if
   * a partition is still stalled.
   */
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
