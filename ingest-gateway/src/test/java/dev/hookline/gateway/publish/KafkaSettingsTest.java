package dev.hookline.gateway.publish;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Settings;
import dev.hookline.gateway.GatewayConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaSettingsTest {

  @TempDir private Path directory;

  private GatewayConfig.Kafka kafka() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("client.properties"),
            "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nssl.truststore.location=/t.p12\n");
    return Settings.of(
        GatewayConfig.Kafka.class,
        Map.of("bootstrapServers", "k:9092", "clientProperties", file.toString()));
  }

  @Test
  void bothClientsUseTheSameSecurityProperties() throws Exception {
    GatewayConfig.Kafka kafka = kafka();
    Map<String, Object> producer =
        KafkaEventPublisher.settings(kafka, PublishTimeouts.within(Duration.ofSeconds(8)));
    assertThat(producer).containsAllEntriesOf(kafka.clientProperties().properties());
    assertThat(TopicMonitor.settings(kafka))
        .containsAllEntriesOf(kafka.clientProperties().properties());
  }

  @Test
  void keepsThePropertiesThatTheGuaranteesNeed() throws Exception {
    assertThat(KafkaEventPublisher.settings(kafka(), PublishTimeouts.within(Duration.ofSeconds(8))))
        .containsEntry("acks", "all")
        .containsEntry("enable.idempotence", false)
        .containsEntry("bootstrap.servers", "k:9092")
        .containsEntry("metadata.max.age.ms", 5_000L)
        .containsEntry("delivery.timeout.ms", 6_000);
  }
}
