package dev.hookline.testsupport.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerCliTest {

  @TempDir private Path directory;

  private Optional<String> prepare(String script, Duration timeout) throws IOException {
    Path docker = Files.writeString(directory.resolve("docker"), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    return new DockerCli(docker.toString(), timeout).prepare(List.of("redis:8", "kafka:4"));
  }

  private Optional<String> prepare(String script) throws IOException {
    return prepare(script, Duration.ofMinutes(1));
  }

  @Test
  void needsNoRegistryForImagesThatExist() throws IOException {
    assertThat(prepare("[ $1 != pull ]")).isEmpty();
  }

  @Test
  void pullsAMissingImage() throws IOException {
    assertThat(prepare("[ $1 != image ]")).isEmpty();
    assertThat(prepare("echo denied; [ $1 != image ] && [ \"$2\" != kafka:4 ]").orElseThrow())
        .endsWith("pull kafka:4` failed: denied");
  }

  @Test
  void reportsAnEngineThatIsMissingOrHangs() throws IOException {
    assertThat(prepare("echo no engine; exit 1").orElseThrow()).endsWith("no engine");
    assertThat(prepare("exec sleep 60", Duration.ofMillis(200))).isPresent();
    assertThat(new DockerCli("no-such-docker", Duration.ofMinutes(1)).prepare(List.of()))
        .isPresent();
  }
}
