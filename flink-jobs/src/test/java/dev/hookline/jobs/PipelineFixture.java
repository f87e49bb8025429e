package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.contract.Topics;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RpcOptions;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.InjectMiniCluster;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Real topics, a real ClickHouse engine and a Flink cluster in this JVM. Tests start the job. */
abstract class PipelineFixture {

  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.KAFKA, ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension CLUSTER =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder()
              .setConfiguration(
                  new Configuration().set(RpcOptions.ASK_TIMEOUT_DURATION, Duration.ofMinutes(3)))
              .setNumberTaskManagers(1)
              .setNumberSlotsPerTaskManager(2)
              .build());

  static final int PARTITIONS = 3;
  static final Duration TIMEOUT = Duration.ofMinutes(3);
  final Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);

  @TempDir Path directory;

  MiniCluster cluster;
  TestTopic topic;
  TestTopic deadLetters;
  MigratedDatabase database;
  JobConfig config;
  RunningJob job;

  @BeforeEach
  void start(@InjectMiniCluster MiniCluster miniCluster) throws Exception {
    cluster = miniCluster;
    String bootstrapServers = STACK.kafka().bootstrapServers();
    topic = TestTopic.create(bootstrapServers, Topics.WEBHOOK_EVENTS, PARTITIONS);
    deadLetters = TestTopic.create(bootstrapServers, Topics.WEBHOOK_EVENTS_DLQ, 1);
    database = MigratedDatabase.empty(STACK.clickHouse(), MigrationSettings.DEFAULT_DATABASE);
    config =
        Settings.of(
            JobConfig.class,
            Map.of(
                "kafka",
                Map.of("bootstrapServers", bootstrapServers),
                "clickhouse",
                Map.of(
                    "url", STACK.clickHouse().httpUrl(),
                    "password", STACK.clickHouse().passwordOf(Password.JOB),
                    "flushInterval", "200ms"),
                "windows",
                Map.of("fireInterval", "300ms")));
  }

  @AfterEach
  void stop() throws Exception {
    job.cancel();
    topic.close();
    deadLetters.close();
  }

  void startFrom(String savepoint) throws Exception {
    job = RunningJob.start(cluster, config, directory, savepoint, Duration.ofMillis(500));
  }

  void awaitEvents(int count) {
    awaitNumber("SELECT count() FROM v_events", count);
  }

  void awaitNumber(String sql, int expected) {
    await(sql)
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(number(sql)).as("last failure: %s", job.failure()).isEqualTo(expected));
  }

  int number(String sql) {
    return Integer.parseInt(database.value(sql));
  }

  static String mergedBody(Instant time) {
    return """
        {"action":"closed","pull_request":{"id":7,"number":1,"merged":true,
        "user":{"id":9,"login":"ada","type":"User"},
        "created_at":"2026-01-01T00:00:00Z","updated_at":"%1$s",
        "merged_at":"%1$s","closed_at":"%1$s"},
        "repository":{"id":5,"full_name":"octo/repo"},
        "sender":{"id":9,"login":"ada","type":"User"}}"""
        .formatted(time)
        .replace("\n", "");
  }
}
