package dev.hookline.worker.send;

import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the newest record of the job's topic. */
public final class LastRecord {
  private LastRecord() {}

  public static DecodeResult read(String bootstrapServers) {
    TopicPartition partition = new TopicPartition(Topics.WEBHOOK_EVENTS, 0);
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", bootstrapServers),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, consumer.endOffsets(List.of(partition)).get(partition) - 1);
      ConsumerRecord<byte[], byte[]> record =
          consumer.poll(Duration.ofMinutes(2)).iterator().next();
      Map<String, byte[]> headers = new HashMap<>();
      record.headers().forEach(header -> headers.put(header.key(), header.value()));
      return RecordCodec.decode(new WireRecord(record.key(), headers, record.value()));
    }
  }
}
