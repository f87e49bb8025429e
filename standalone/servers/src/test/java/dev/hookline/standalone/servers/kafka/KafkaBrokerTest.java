package dev.hookline.standalone.servers.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.Template;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class KafkaBrokerTest {
  @Test
  void retentionWaitsAnHourAfterTheStartWithUpAndCompose() throws IOException {
    assertThat(Template.read("kafka/server.properties").lines())
        .contains("log.initial.task.delay.ms=3600000");
    assertThat(
            Files.readString(
                Path.of(System.getProperty("hookline.root", "../.."), "docker-compose.yml")))
        .contains("KAFKA_LOG_INITIAL_TASK_DELAY_MS: \"3600000\"");
  }

  @Test
  void kafkaReadsAPathAsItWasGiven() throws IOException {
    String path = "/home/jürgen/日本 \\n/data";
    Properties properties = new Properties();
    properties.load(
        new ByteArrayInputStream(("log.dirs=" + KafkaBroker.escaped(path)).getBytes(UTF_8)));
    assertThat(properties).containsEntry("log.dirs", path);
  }
}
