package dev.hookline.jobs.source;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import org.apache.flink.connector.kafka.source.reader.KafkaPartitionSplitReader;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Keeps a consumer connected to the leaders of all partitions of its topic.
 *
 * <p>A consumer refreshes its metadata over a connection that it already has. If all its partitions
 * have the same leader, and that broker is cut off from the others, it would hear only from that
 * broker, and never learn of the new leader. Not thread-safe.
 */
final class LeaderConnections {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Consumer<?, ?> consumer;
  private long nextNanos = System.nanoTime();

  LeaderConnections(KafkaPartitionSplitReader reader) {
    try {
      // The connector has no public way to its consumer.
      Method getter = KafkaPartitionSplitReader.class.getDeclaredMethod("consumer");
      getter.setAccessible(true);
      consumer = (Consumer<?, ?>) getter.invoke(reader);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the Kafka connector has no method consumer()", e);
    }
  }

  /** From time to time, sends a request to each leader. It does not wait for the responses. */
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
