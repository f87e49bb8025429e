package dev.hookline.standalone.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests the log configurations of the local stack and of the images against messages of Flink 2.2.
 */
class FlinkLogTest {
  private static final List<String> ROUTINE =
      List.of(
          "Triggering checkpoint 1 (type=CheckpointType{name='Checkpoint'}) @ 1798543572271 for job 01.",
          "Completed checkpoint 1 for job 01 (60487 bytes, checkpointDuration=350 ms).",
          "Marking checkpoint 1 as completed for source Source: webhook-events.");
  private static final List<String> NOTABLE =
      List.of(
          "Triggering checkpoint 2 (type=SavepointType{name='Savepoint'}) @ 1798543572271 for job 01.",
          "Decline checkpoint 3 by task 7 of job 01 at tm-1.",
          "Checkpoint 4 of job 01 expired before completing.",
          "Failed to trigger or complete checkpoint 4 for job 01.",
          "Restoring job 01 from Checkpoint 1 @ 1798543572271 for 01 located at file:/chk-1.");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "standalone/servers/src/main/resources/dev/hookline/standalone/servers/log4j2.properties",
        "deploy/docker/log4j2.properties"
      })
  void onlySuccessfulCheckpointsAreLeftOut(String file, @TempDir Path temp) throws Exception {
    Path log = temp.resolve("flink.log");
    new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dhookline.log=" + log,
            "-Dlog4j2.configurationFile="
                + Path.of(System.getProperty("hookline.root", "../.."), file),
            "-cp",
            System.getProperty("java.class.path"),
            LogAll.class.getName())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start()
        .waitFor();

    assertThat(Files.readString(log)).contains(NOTABLE).doesNotContain(ROUTINE);
  }

  /**
   * Logs all sample messages. It runs in its own JVM, because Log4j is configured only once per
   * JVM.
   */
  static final class LogAll {
    private LogAll() {}

    public static void main(String[] arguments) {
      Logger log =
          LoggerFactory.getLogger("org.apache.flink.runtime.checkpoint.CheckpointCoordinator");
      ROUTINE.forEach(message -> log.info("{}", message));
      NOTABLE.forEach(message -> log.info("{}", message));
    }
  }
}
