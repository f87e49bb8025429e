package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class PrefixedPipelineIT extends PipelineFixture {

  @Test
  @SuppressWarnings("try") // the dead-letter topic only has to exist
  void usesOnlyItsOwnTopicsAndGroup() throws Exception {
    String servers = STACK.kafka().bootstrapServers();
    JobConfig.Kafka kafka =
        Settings.of(JobConfig.Kafka.class, Map.of("bootstrapServers", servers, "prefix", "own."));
    config = new JobConfig(kafka, config.clickhouse(), config.dedup(), config.windows());
    try (TestTopic events = TestTopic.create(servers, "own.webhook-events", 1);
        TestTopic unusedDeadLetters = TestTopic.create(servers, "own.webhook-events.dlq", 1);
        Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      topic.append(0, 3);
      events.append(0, 1);

      startFrom(null);

      awaitNumber("SELECT count() FROM v_rejected_events", 1);
      assertThat(database.value("SELECT topic FROM v_rejected_events"))
          .as("the name by which the audit finds rejects")
          .isEqualTo("webhook-events");
      await("the group's offsets")
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(
              () ->
                  admin
                      .listConsumerGroupOffsets("own.hookline-job")
                      .partitionsToOffsetAndMetadata()
                      .get(),
              offsets -> offsets.values().stream().anyMatch(next -> next.offset() == 1));
      assertThat(DeadLetterReader.read(servers)).isEmpty();
    }
  }
}
