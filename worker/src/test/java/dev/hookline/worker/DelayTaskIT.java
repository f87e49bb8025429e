package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.KafkaAccess;
import dev.hookline.contract.RecordLimit;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.status.DelayProbe;
import dev.hookline.status.PartitionProbe;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DelayTaskIT {
  @RegisterExtension static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA);

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicBoolean outboxHasEvents = new AtomicBoolean();

  @Test
  void oneEventThatWaitsIsReportedWithItsCauseWhateverItsTimestamp() throws Exception {
    KafkaConfig kafka =
        new KafkaConfig(
            STACK.kafka().bootstrapServers(),
            RecordLimit.DEFAULT.max(),
            Optional.of("delay."),
            KafkaAccess.NONE,
            WebhookLog.JOB_GROUP);
    TopicSetup.apply(kafka, /* sync= */ false);
    try (DelayTask task = new DelayTask(kafka, outboxHasEvents::get, nanos::get);
        Admin admin = Admin.create(kafka.clientSettings());
        var producer =
            new KafkaProducer<>(kafka.access(), new StringSerializer(), new StringSerializer())) {
      assertThat(task.delay()).as("before the first check").isNotEmpty();
      awaitDelay(task, "");

      long ahead = Instant.now().plus(Duration.ofMinutes(30)).toEpochMilli();
      producer.send(new ProducerRecord<>(kafka.topic(), 2, ahead, "key", "body")).get();
      nanos.addAndGet(DelayProbe.MAX_DELAY.toNanos());
      awaitDelay(task, ".* has not read the partitions \\[2] .*");

      commit(admin, kafka, 1);
      awaitDelay(task, "");

      outboxHasEvents.set(true);
      nanos.addAndGet(DelayProbe.MAX_DELAY.toNanos());
      awaitDelay(task, ".* The outbox has events.*");

      for (int i = 0; i < 2; i++) {
        producer.send(new ProducerRecord<>(kafka.topic(), 2, "key", "body")).get();
      }
      assertThat(stalledAMinuteLater(task)).as("the partition was idle until now").isEmpty();
      assertThat(stalledAMinuteLater(task)).isEqualTo("2");
      commit(admin, kafka, 2);
      assertThat(stalledAMinuteLater(task)).as("the job is catching up").isEmpty();
    }
  }

  private String stalledAMinuteLater(DelayTask task) {
    nanos.addAndGet(PartitionProbe.STALL_TIMEOUT.toNanos());
    task.runOnce();
    return task.stalled();
  }

  private static void commit(Admin admin, KafkaConfig kafka, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(
            "delay." + WebhookLog.JOB_GROUP,
            Map.of(new TopicPartition(kafka.topic(), 2), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  private static void awaitDelay(DelayTask task, String pattern) {
    await("the delay '" + pattern + "'")
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(
            () -> {
              task.runOnce();
              assertThat(task.delay()).matches(pattern);
            });
  }
}
