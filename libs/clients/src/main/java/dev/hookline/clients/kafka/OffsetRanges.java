package dev.hookline.clients.kafka;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The offsets of a topic that an audit compares.
 *
 * @param ranges the ranges by partition, in ascending order
 */
public record OffsetRanges(Map<Integer, Range> ranges) {

  /**
   * Offsets of one partition.
   *
   * @param from the first offset
   * @param to the offset after the last; equal to {@code from} if there is none
   */
  public record Range(long from, long to) {
    /**
     * Validates the range.
     *
     * @throws IllegalArgumentException unless 0 ≤ from ≤ to
     */
    public Range {
      if (from < 0 || to < from) {
        throw new IllegalArgumentException(
            "an offset range needs 0 <= from <= to; got " + from + " to " + to);
      }
    }

    public boolean contains(long offset) {
      return offset >= from && offset < to;
    }
  }

  /** Sorts by partition. */
  public OffsetRanges {
    ranges = Collections.unmodifiableMap(new TreeMap<>(ranges));
  }

  /** Whether the offset is in the range of its partition. */
  public boolean contains(int partition, long offset) {
    Range range = ranges.get(partition);
    return range != null && range.contains(offset);
  }

  /** The number of offsets in all ranges. */
  public long size() {
    return ranges.values().stream().mapToLong(range -> range.to() - range.from()).sum();
  }

  /** SQL condition: a row's kafka_partition and kafka_offset are in the ranges. */
  public String containsSql() {
    return anyPartition(
        range -> "kafka_offset >= " + range.from() + " AND kafka_offset < " + range.to());
  }

  /** SQL condition: a row's offset is after the range of its partition, or it has no range. */
  public String beyondSql() {
    return "(NOT " + anyPartition(range -> "kafka_offset < " + range.to()) + ")";
  }

  private String anyPartition(Function<Range, String> condition) {
    return ranges.entrySet().stream()
        .map(
            entry ->
                " OR (kafka_partition = "
                    + entry.getKey()
                    + " AND "
                    + condition.apply(entry.getValue())
                    + ")")
        .collect(Collectors.joining("", "(0", ")"));
  }
}
