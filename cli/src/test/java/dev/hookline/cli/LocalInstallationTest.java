package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.LocalInstallation.LocalProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LocalInstallationTest {

  @Test
  void eachProcessThatIsNotUpHasItsReasonExceptRedis() {
    assertThat(outages(Optional.empty()))
        .satisfiesExactly(
            line -> assertThat(line).contains("flink-tm-1", "'hookline recover'"),
            line -> assertThat(line).contains("restarting", "'hookline logs console'"));
    assertThat(outages(Optional.of("full")).get(0)).endsWith("while the disk is full");
  }

  private static List<String> outages(Optional<String> fullDisk) {
    List<LocalProcess> processes =
        List.of(
            new LocalProcess("kafka", "up", 1),
            new LocalProcess("redis", "restarting", 2),
            new LocalProcess("flink-tm-1", "stopped", 3),
            new LocalProcess("console", "restarting", 4));
    return new LocalInstallation(Path.of("installation.yaml"), "ready", processes, fullDisk)
        .outages();
  }
}
