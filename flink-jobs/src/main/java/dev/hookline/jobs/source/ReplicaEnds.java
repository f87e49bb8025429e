package dev.hookline.jobs.source;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a topic's end offsets once through each running replica, because the brokers may disagree
 * about who leads a partition.
 */
final class ReplicaEnds {

  private ReplicaEnds() {}

  /**
   * Returns the highest end offset reported for each partition.
   *
   * @throws org.apache.kafka.common.KafkaException if a broker does not answer within the timeout
   */
  static Map<Integer, Long> read(Map<String, Object> settings, String topic, Duration timeout) {
    List<PartitionInfo> infos;
    try (Consumer<byte[], byte[]> consumer = open(settings)) {
      infos = consumer.partitionsFor(topic, timeout);
    }
    List<TopicPartition> partitions =
        infos.stream().map(info -> new TopicPartition(topic, info.partition())).toList();
    List<Node> brokers =
        infos.stream()
            .flatMap(info -> Stream.of(info.replicas()))
            .filter(broker -> !broker.isEmpty())
            .distinct()
            .toList();
    Map<Integer, Long> ends = new HashMap<>();
    for (Node broker : brokers) {
      // Use a new consumer for each broker, because a new consumer takes the partition leaders for
      // its first request from its bootstrap server.
      Map<String, Object> own = new HashMap<>(settings);
      own.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, broker.host() + ":" + broker.port());
      try (Consumer<byte[], byte[]> consumer = open(own)) {
        consumer
            .endOffsets(partitions, timeout)
            .forEach((partition, end) -> ends.merge(partition.partition(), end, Math::max));
      }
    }
    return ends;
  }

  private static Consumer<byte[], byte[]> open(Map<String, Object> settings) {
    Map<String, Object> own = new HashMap<>(settings);
    own.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    return new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }
}
