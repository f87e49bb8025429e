package dev.hookline.clients.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.Topics;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.kafka.KafkaCluster;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the topic setup on a cluster of three brokers, one of which is down. */
class TopicSetupClusterIT {

  private static final Path LIB = Checkout.lib("kafka");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private Path directory;

  @Test
  void aStoppedBrokerDoesNotReduceReplicationOfNewOrExistingTopics() throws Exception {
    try (KafkaCluster cluster = KafkaCluster.start(LIB, new DataDirectory(directory), "");
        Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.endpoint()))) {
      awaitBrokers(admin, 3);
      NewTopic stricter =
          new NewTopic(Topics.WEBHOOK_EVENTS_DLQ, 1, (short) 3)
              .configs(Map.of("min.insync.replicas", "3", "retention.ms", "-1"));
      admin.createTopics(List.of(stricter)).all().get(60, TimeUnit.SECONDS);
      cluster.broker(3).close();
      assertThat(cluster.isAlive()).isTrue();
      awaitBrokers(admin, 2);

      assertThat(TopicSetup.apply(cluster.endpoint()))
          .contains("created topic webhook-events with 6 partitions, replication factor 3")
          .noneMatch(line -> line.contains("min.insync.replicas") || line.contains("retention"));

      assertThat(setting(admin, Topics.WEBHOOK_EVENTS_DLQ, "min.insync.replicas")).isEqualTo("3");
      assertThat(setting(admin, Topics.WEBHOOK_EVENTS_DLQ, "retention.ms")).isEqualTo("-1");
      assertThat(setting(admin, Topics.WEBHOOK_EVENTS, "min.insync.replicas")).isEqualTo("2");
      assertThat(description(admin, Topics.WEBHOOK_EVENTS).partitions())
          .allSatisfy(partition -> assertThat(partition.replicas()).hasSize(3));

      cluster.broker(3).restart();
      awaitBrokers(admin, 3);
    }
  }

  private static void awaitBrokers(Admin admin, int count) {
    await(count + " brokers to be in the cluster")
        .atMost(TIMEOUT)
        .until(() -> admin.describeCluster().nodes().get(60, TimeUnit.SECONDS).size() == count);
  }

  private static TopicDescription description(Admin admin, String topic) {
    return await("the partitions of " + topic)
        .atMost(TIMEOUT)
        .ignoreExceptions() // a broker may not know the new topic yet
        .until(
            () ->
                admin
                    .describeTopics(Set.of(topic))
                    .allTopicNames()
                    .get(60, TimeUnit.SECONDS)
                    .get(topic),
            made -> made != null);
  }

  /**
   * Reads a topic's setting. It retries, because a broker may learn of a new topic with a delay.
   */
  private static String setting(Admin admin, String topic, String name) {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return await("the settings of " + topic)
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(
            () ->
                admin
                    .describeConfigs(Set.of(resource))
                    .all()
                    .get(60, TimeUnit.SECONDS)
                    .get(resource)
                    .get(name)
                    .value(),
            value -> value != null);
  }
}
