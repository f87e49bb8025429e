package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.process.ChildProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path logs;

  @Test
  void keepsTheThreeNewestCopiesAndLeavesSmallFilesAlone() throws IOException {
    Files.writeString(logs.resolve("small.log"), "line");
    for (int round = 1; round <= 4; round++) {
      grow("kafka.out", round);
      LogRotation.rotateLargeFiles(logs);
    }
    assertThat(logs.toFile().list())
        .containsExactlyInAnyOrder(
            "small.log", "kafka.out", "kafka.out.1", "kafka.out.2", "kafka.out.3");
    assertThat(logs.resolve("kafka.out.1")).hasSize(LogRotation.MAX_BYTES + 4);
    assertThat(logs.resolve("kafka.out.3")).hasSize(LogRotation.MAX_BYTES + 2);
  }

  @Test
  void aRunningProcessContinuesAtTheStartOfItsLog() throws IOException {
    Path log = grow("worker.log", 1);
    List<String> command =
        List.of("sh", "-c", "while [ -s worker.log ]; do sleep 0.1; done; echo later");
    try (ChildProcess worker =
        ChildProcess.builder("worker", command).workingDirectory(logs).log(log).start()) {
      LogRotation.rotateLargeFiles(logs);

      assertThat(worker.awaitExit(TIMEOUT)).isTrue();
      assertThat(log).hasSize("later\n".length());
      assertThat(worker.logTail()).contains("later");
    }
  }

  private Path grow(String name, int bytesOverLimit) throws IOException {
    Path log = logs.resolve(name);
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.setLength(LogRotation.MAX_BYTES + bytesOverLimit);
    }
    return log;
  }
}
