package dev.hookline.jobs.source;

import java.io.Serializable;
import java.time.Duration;
import java.util.Map;

/** Reads a topic's metadata from the broker. */
public interface TopicInspector extends AutoCloseable {
  /**
   * Reads the topic's id, offsets and oldest record. Returns {@link Unknown} on a timeout or an
   * error.
   */
  TopicState describe(Duration timeout);

  /** Like {@link #describe}, but reads only the topic's id. */
  TopicState describeId(Duration timeout);

  /**
   * Like {@link #describe}, but asks every running replica and returns the highest end offsets,
   * because a leader that is cut off from the other brokers reports stale ones. Returns {@link
   * Unknown} unless each of them answers within the timeout.
   */
  TopicState describeThroughReplicas(Duration timeout);

  @Override
  void close();

  /** Creates an inspector on a TaskManager. Flink serializes the factory. */
  interface Factory extends Serializable {
    /** Opens an inspector, which the caller closes. */
    TopicInspector open();
  }

  /** The result of describing a topic. */
  sealed interface TopicState {}

  /**
   * The topic exists.
   *
   * @param id Kafka's topic id; a recreated topic has a new one
   * @param partitions the offset range by partition number
   * @param oldestRecordAge zero if the topic is empty; null if it was not read
   */
  record Present(String id, Map<Integer, OffsetRange> partitions, Duration oldestRecordAge)
      implements TopicState {}

  /** The broker has no such topic. */
  record Absent() implements TopicState {}

  /** The request failed or timed out. */
  record Unknown(String cause) implements TopicState {}

  /**
   * The offsets of a partition that can be read.
   *
   * @param beginning offset of the first record
   * @param end offset that the next record will get
   */
  record OffsetRange(long beginning, long end) {}
}
