package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.KafkaAccess;
import dev.hookline.contract.RecordLimit;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PartitionProbeIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.KAFKA);

  private static final Duration WATCH_TIME = Duration.ofSeconds(2);

  @Test
  void withoutAWorkerAPartitionIsStalledIfCheckpointsDoNotMoveItsOffset() throws Exception {
    KafkaConfig kafka =
        new KafkaConfig(
            SERVERS.kafka().bootstrapServers(),
            RecordLimit.DEFAULT.max(),
            Optional.of("stall."),
            KafkaAccess.NONE,
            WebhookLog.JOB_GROUP);
    TopicSetup.apply(kafka, /* sync= */ false);
    try (WebhookLog log = new WebhookLog(kafka);
        Admin admin = Admin.create(kafka.clientSettings());
        var producer =
            new KafkaProducer<>(kafka.access(), new StringSerializer(), new StringSerializer())) {
      for (int partition : List.of(1, 1, 1, 2)) {
        producer.send(new ProducerRecord<>(kafka.topic(), partition, "key", "body")).get();
      }
      AtomicLong offset = new AtomicLong();
      Supplier<Optional<?>> checkpointOfPartition1 =
          () -> {
            var offsets =
                Map.of(
                    new TopicPartition(kafka.topic(), 1),
                    new OffsetAndMetadata(offset.incrementAndGet()));
            assertThat(
                    admin.alterConsumerGroupOffsets("stall." + WebhookLog.JOB_GROUP, offsets).all())
                .succeedsWithin(Duration.ofMinutes(1));
            return Optional.of(offset.get());
          };

      assertThat(PartitionProbe.stalledDuring(WATCH_TIME, log, checkpointOfPartition1))
          .containsExactly("2");
      assertThat(PartitionProbe.stalledDuring(WATCH_TIME, log, () -> Optional.of(2)))
          .as("while a slow checkpoint is under way")
          .isEmpty();
    }
  }
}
