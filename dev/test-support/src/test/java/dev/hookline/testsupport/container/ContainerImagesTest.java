package dev.hookline.testsupport.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testcontainers.containers.GenericContainer;

class ContainerImagesTest {

  @ParameterizedTest
  @EnumSource(names = {"KAFKA", "REDIS", "CLICKHOUSE"})
  void eachIsPinnedToAVersion(ServerType part) {
    assertThat(ContainerImages.of(part)).matches("[a-z/-]+:\\d+(\\.\\d+)+");
  }

  @Test
  void aComponentWithoutAnImageIsNamed() {
    assertThatThrownBy(() -> ContainerImages.of(ServerType.FLINK)).hasMessageContaining("FLINK");
  }

  /**
   * Testcontainers hard-codes these image names, so pulling any other image in advance would be
   * useless.
   */
  @Test
  void theReaperAndTheGatewayAreWhatTestcontainersStarts() throws Exception {
    assertThat(constantsOf("utility/RyukContainer")).contains(ContainerImages.reaper());
    assertThat(constantsOf("DockerClientFactory")).contains(ContainerImages.gateway());
  }

  private static String constantsOf(String type) throws IOException {
    String file = "/org/testcontainers/" + type + ".class";
    try (InputStream in = GenericContainer.class.getResourceAsStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  @Test
  void theBrokerTakesTheLimitsOfTheEmbeddedOneAndItsOwnAddress() {
    assertThat(KafkaEnvironment.fromServerProperties())
        .containsEntry("KAFKA_MESSAGE_MAX_BYTES", "31457280")
        .containsEntry("KAFKA_AUTO_CREATE_TOPICS_ENABLE", "false")
        .doesNotContainKey("KAFKA_LISTENERS")
        .noneSatisfy((key, value) -> assertThat(value).contains("{{"));
  }
}
