package dev.hookline.clients.kafka;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The offsets of a topic that an audit compares.
 *
 * @param topicId Kafka's id of the topic; empty if it is not known, which matches every row
 * @param ranges the ranges by partition, in ascending order
 */
public record OffsetRanges(String topicId, Map<Integer, Range> ranges) {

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

  /**
   * Sorts by partition.
   *
   * @throws IllegalArgumentException if the id is not in URL-safe Base64
   */
  public OffsetRanges {
    if (!topicId.matches("[A-Za-z0-9_-]*")) {
      throw new IllegalArgumentException("a topic's id is URL-safe Base64; got " + topicId);
    }
    ranges = Collections.unmodifiableMap(new TreeMap<>(ranges));
  }

  /** Creates ranges of a topic whose id is not known. */
  public OffsetRanges(Map<Integer, Range> ranges) {
    this("", ranges);
  }

  /** Returns whether a row's topic_id matches this topic. An empty id matches every topic. */
  public boolean isTopic(String id) {
    return topicId.isEmpty() || id.isEmpty() || id.equals(topicId);
  }

  /** SQL condition: {@link #isTopic} holds for a row's topic_id. */
  public String isTopicSql() {
    return topicId.isEmpty() ? "1" : "topic_id IN ('', '" + topicId + "')";
  }

  /** Returns whether the offset is in the range of its partition. */
  public boolean contains(int partition, long offset) {
    Range range = ranges.get(partition);
    return range != null && range.contains(offset);
  }

  /** Returns the number of offsets in all ranges. */
  public long size() {
    return ranges.values().stream().mapToLong(range -> range.to() - range.from()).sum();
  }

  /** SQL condition: a row's topic_id, kafka_partition and kafka_offset are in the ranges. */
  public String containsSql() {
    return inTopic(
        anyPartition(
            range -> "kafka_offset >= " + range.from() + " AND kafka_offset < " + range.to()));
  }

  /** SQL condition: a row of this topic is after the range of its partition, or has no range. */
  public String beyondSql() {
    return inTopic("NOT " + anyPartition(range -> "kafka_offset < " + range.to()));
  }

  private String inTopic(String condition) {
    return "(" + (topicId.isEmpty() ? "" : isTopicSql() + " AND ") + condition + ")";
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
