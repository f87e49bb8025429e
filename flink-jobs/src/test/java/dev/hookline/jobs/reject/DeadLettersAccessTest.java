package dev.hookline.jobs.reject;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Settings;
import dev.hookline.jobs.JobConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadLettersAccessTest {
  @TempDir private Path directory;

  @Test
  void theProducerUsesTheClientPropertiesAndKeepsAcksAll() throws Exception {
    Path file = Files.writeString(directory.resolve("c.properties"), "security.protocol=SSL");
    Map<String, String> settings =
        Map.of("bootstrapServers", "a:1", "clientProperties", file.toString());
    Properties producer =
        DeadLetterSink.producerProperties(Settings.of(JobConfig.Kafka.class, settings));
    assertThat(producer).containsEntry("security.protocol", "SSL").containsEntry("acks", "all");
  }
}
