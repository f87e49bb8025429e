package dev.hookline.jobs.bootstrap;

import static dev.hookline.jobs.bootstrap.SkipStoredEvents.PAGE_OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Settings;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.TestEvent;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.provider.NormalizedEvent.Receipt;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.Map;
import org.apache.flink.api.common.functions.DefaultOpenContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SkipStoredEventsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Receipt ORIGIN = event("any", 0).receipt();

  private MigratedDatabase database;

  @BeforeEach
  void truncate() {
    database = MigratedDatabase.empty(STACK.clickHouse(), MigrationSettings.DEFAULT_DATABASE);
  }

  @Test
  void dropsOnlyTheEventsWhoseOwnRowIsStored() throws Exception {
    store("first", 0);
    store("truncated", 2);
    store("other-topic", 3, "other", ORIGIN.kafkaPartition());
    store("other-partition", 4, ORIGIN.topicId(), ORIGIN.kafkaPartition() + 1);
    store("end-of-page", PAGE_OFFSETS - 1);
    store("next-page", PAGE_OFFSETS);
    SkipStoredEvents skip = open(STACK.clickHouse().httpUrl(), "75s");

    assertThat(skip.filter(event("first", 0))).isFalse();
    assertThat(skip.filter(event("never-inserted", 1))).isTrue();
    assertThat(skip.filter(event("reuses-an-offset", 2))).isTrue();
    assertThat(skip.filter(event("other-topic", 3))).isTrue();
    assertThat(skip.filter(event("other-partition", 4))).isTrue();
    assertThat(skip.filter(event("end-of-page", PAGE_OFFSETS - 1))).isFalse();
    assertThat(skip.filter(event("next-page", PAGE_OFFSETS))).isFalse();
    assertThat(skip.filter(event("new", PAGE_OFFSETS + 1))).isTrue();
  }

  @Test
  void queriesOnlyAtTheFirstEventIfTheJobIsNotBehind() throws Exception {
    store("old", 0);
    SkipStoredEvents skip = open(STACK.clickHouse().httpUrl(), "75s");
    assertThat(skip.filter(event("a", 1))).isTrue();

    store("b", 2 * PAGE_OFFSETS); // another query would find this row
    assertThat(skip.filter(event("b", 2 * PAGE_OFFSETS))).isTrue();
  }

  @Test
  void failsInsteadOfGuessingIfClickHouseStaysDown() {
    SkipStoredEvents skip = open("http://127.0.0.1:1", "1s");
    assertThatThrownBy(() -> skip.filter(event("a", 0)))
        .hasMessageContaining("which events are already stored");
  }

  private static SkipStoredEvents open(String url, String retryBudget) {
    String password = STACK.clickHouse().passwordOf(Password.JOB);
    Map<String, Object> server =
        Map.of("url", url, "password", password, "retryBudget", retryBudget);
    SkipStoredEvents skip = new SkipStoredEvents(Settings.of(JobConfig.ClickHouse.class, server));
    skip.open(DefaultOpenContext.INSTANCE);
    return skip;
  }

  private static EncodedEvent event(String id, int offset) {
    return TestEvent.event(id).offset(offset).encoded();
  }

  private void store(String id, int offset) {
    store(id, offset, ORIGIN.topicId(), ORIGIN.kafkaPartition());
  }

  private void store(String id, int offset, String topicId, int partition) {
    database.run(
        """
        INSERT INTO normalized_events (org, source, event_id, topic_id, kafka_partition, kafka_offset)
        VALUES ('acme', 'github', '%s', '%s', %d, %d)"""
            .formatted(id, topicId, partition, offset));
  }
}
