package dev.hookline.jobs.source;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import org.apache.flink.connector.kafka.source.reader.KafkaPartitionSplitReader;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Keeps a consumer connected to the leaders of all partitions of its topic. Not thread-safe.
 *
 * <p>A consumer refreshes its metadata over a connection that is already open. If all its assigned
 * partitions have the same leader, and that broker is cut off from the rest of the cluster, the
 * consumer would only ever ask that broker, and would never learn of the new leader.
 */
final class LeaderConnections {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Consumer<?, ?> consumer;
  private long nextNanos = System.nanoTime();

  LeaderConnections(KafkaPartitionSplitReader reader) {
    try {
      // The connector has no public accessor for its consumer.
      Method getter = KafkaPartitionSplitReader.class.getDeclaredMethod("consumer");
      getter.setAccessible(true);
      consumer = (Consumer<?, ?>) getter.invoke(reader);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the Kafka connector has no method consumer()", e);
    }
  }

  /**
   * Sends a request to each leader, at most once per interval, without waiting for the responses.
   */
  void keepOpen() {
    if (System.nanoTime() - nextNanos < 0 || consumer.assignment().isEmpty()) {
      return;
    }
    nextNanos = System.nanoTime() + INTERVAL.toNanos();
    String topic = consumer.assignment().iterator().next().topic();
    try {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic, Duration.ZERO).stream()
              .map(info -> new TopicPartition(topic, info.partition()))
              .toList();
      consumer.endOffsets(partitions, Duration.ZERO);
    } catch (TimeoutException e) {
      // The consumer has no metadata yet.
    }
  }
}
