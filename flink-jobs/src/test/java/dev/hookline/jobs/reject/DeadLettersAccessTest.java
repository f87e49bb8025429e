package dev.hookline.jobs.reject;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.KafkaAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadLettersAccessTest {
  @TempDir private Path directory;

  @Test
  void theProducerUsesTheClientPropertiesAndKeepsAcksAll() throws Exception {
    Path file = Files.writeString(directory.resolve("c.properties"), "security.protocol=SSL");
    Properties producer = DeadLetters.producerProperties(KafkaAccess.read("", file.toString()));
    assertThat(producer).containsEntry("security.protocol", "SSL").containsEntry("acks", "all");
  }
}
