package dev.hookline.jobs.source;

import dev.hookline.contract.WireRecord;

/**
 * A Kafka record and its position in the topic. It must not be modified, because object reuse is
 * enabled.
 *
 * @param topicId Kafka's id of the topic; empty until {@link TopicGuard} sets it
 * @param timestamp Kafka's timestamp of the record, in epoch millis
 * @param wire key, headers and value as read
 */
public record KafkaRecord(
    String topic, String topicId, int partition, long offset, long timestamp, WireRecord wire) {
  /** Creates a record as the consumer returns it, without the topic's id. */
  public KafkaRecord(String topic, int partition, long offset, long timestamp, WireRecord wire) {
    this(topic, "", partition, offset, timestamp, wire);
  }

  KafkaRecord inTopic(String id) {
    return new KafkaRecord(topic, id, partition, offset, timestamp, wire);
  }

  /** Returns the position as {@code topic/partition/offset}. */
  public String origin() {
    return topic + "/" + partition + "/" + offset;
  }
}
