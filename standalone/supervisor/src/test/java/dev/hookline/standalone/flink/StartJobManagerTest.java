package dev.hookline.standalone.flink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the start-jobmanager script chooses the state to restore, using a fake {@code java}
 * that only records its arguments.
 */
@Tag("bulk")
class StartJobManagerTest {
  private static final Path SCRIPT =
      Checkout.root().resolve("deploy/docker/flink/start-jobmanager");
  private static final String JOB = "00000000000000000000000000000001";
  private static final String STOPPED = "Suspend Savepoint";
  private static final String NOTES_ITS_CALL = "echo \"$*\" >'%s'";
  private static final int REFUSED = 4;

  @TempDir private Path directory;
  private Path state;
  private Path call;
  private String named = "";
  private boolean ha;

  private record Run(int exitCode, String output) {}

  @BeforeEach
  void prepare() throws IOException {
    state = directory.resolve("the state");
    call = directory.resolve("call");
    java(NOTES_ITS_CALL.formatted(call));
  }

  private void java(String script) throws IOException {
    Path java = Files.createDirectories(directory.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/bash%n%s%n".formatted(script));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private ProcessBuilder script(Path output) {
    ProcessBuilder builder =
        new ProcessBuilder(
                "bash",
                SCRIPT.toString(),
                state.toString(),
                "-Xmx1m",
                "--",
                "-Da=b",
                "--",
                "--config",
                "f")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    if (ha) {
      builder.command().add(2, "--ha");
    }
    builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
    builder.environment().put("FLINK_CONF_DIR", "/flink/conf");
    builder.environment().put("HOOKLINE_RESTORE_FROM", named);
    return builder;
  }

  private Run run() throws IOException, InterruptedException {
    Files.deleteIfExists(call);
    Path output = Files.createTempFile(directory, "output", "");
    Process process = script(output).start();
    assertThat(process.waitFor(300, TimeUnit.SECONDS)).as("the script ends").isTrue();
    return new Run(process.exitValue(), Files.readString(output));
  }

  /** Runs the script, and returns the arguments with which it called {@code java}. */
  private String start() throws IOException, InterruptedException {
    assertThat(run()).isEqualTo(new Run(0, ""));
    return Files.readString(call);
  }

  /**
   * Runs the script with a fake JobManager that completes a checkpoint, and exits once the script
   * has noticed it.
   */
  private void startAndComplete(int number) throws IOException, InterruptedException {
    java(
        """
        for argument in "$@"; do
          case "$argument" in -Dexecution.checkpointing.dir=*) own=${argument#*file://}/%s/%s ;; esac
        done
        mkdir -p "$own"
        printf 'I`g-\\0\\0\\0\\4\\0\\0\\0\\0\\0\\0\\0\\%03o' >"$own/_metadata"
        for ((i = 0; i < 1800; i++)); do [ -e '%s/from' ] || exit 0; sleep 0.1; done
        exit 1"""
            .formatted(JOB, "chk-" + number, number, state));
    assertThat(run()).isEqualTo(new Run(0, ""));
    java(NOTES_ITS_CALL.formatted(call));
  }

  private Path checkpoint(String start, String name) {
    return state.resolve("checkpoints").resolve(start).resolve(JOB).resolve(name);
  }

  /**
   * Writes a {@code _metadata} file that starts like Flink's, with the magic number, the version
   * and the checkpoint id.
   */
  private static Path complete(Path place, long number, String kind) throws IOException {
    byte[] text = kind.getBytes(StandardCharsets.US_ASCII);
    byte[] metadata =
        ByteBuffer.allocate(16 + text.length)
            .putInt(0x4960672d)
            .putInt(4)
            .putLong(number)
            .put(text)
            .array();
    Files.write(Files.createDirectories(place).resolve("_metadata"), metadata);
    return place;
  }

  private Path completeCheckpoint(String start, int number) throws IOException {
    return complete(checkpoint(start, "chk-" + number), number, "Checkpoint");
  }

  private static String from(Path place) {
    return " -Dexecution.state-recovery.path=file://" + place + " ";
  }

  @Test
  void theFirstStartHasNoStateAndRunsFlinksOwnMainWithWhatItIsGiven() throws Exception {
    assertThat(start())
        .startsWith("-Xmx1m org.apache.flink.container.entrypoint.Standalone")
        .contains(
            " --configDir /flink/conf --job-id " + JOB + " ",
            " -Dexecution.checkpointing.dir=file://" + state + "/checkpoints/000001 ",
            " -Dexecution.checkpointing.savepoint-dir=file://" + state + "/savepoints/000001 ")
        .doesNotContain("state-recovery")
        .endsWith(" -Da=b -- --config f\n");
  }

  @Test
  void aStartResumesFromTheNewestCompletedCheckpointInADirectoryOfItsOwn() throws Exception {
    start();
    completeCheckpoint("000001", 9);
    Path newest = completeCheckpoint("000001", 10);
    Files.createDirectories(checkpoint("000001", "chk-11"));
    assertThat(start()).contains(from(newest), "/checkpoints/000002 ");
  }

  @Test
  void aStartResumesFromTheSavepointThatTheJobWasStoppedWith() throws Exception {
    start();
    completeCheckpoint("000001", 9);
    Path savepoint = complete(state.resolve("savepoints/000001/savepoint-1"), 10, STOPPED);
    assertThat(start()).contains(from(savepoint));
  }

  @Test
  void aJobManagerThatDiesBeforeItsFirstCheckpointIsFollowedByOneWithTheSameState()
      throws Exception {
    start();
    Path newest = completeCheckpoint("000001", 9);
    start();
    assertThat(start()).contains(from(newest), "/checkpoints/000003 ");
  }

  @Test
  void theFirstCheckpointOfAStartReplacesAllFormerOnesAndNoSavepoint() throws Exception {
    start();
    completeCheckpoint("000001", 9);
    Path savepoint = complete(state.resolve("savepoints/000001/savepoint-1"), 10, STOPPED);
    startAndComplete(10);
    Awaitility.await("the end of the former checkpoints")
        .atMost(Duration.ofMinutes(5))
        .until(() -> Files.notExists(state.resolve("checkpoints/000001")));
    assertThat(savepoint).exists();
    assertThat(start()).contains(from(checkpoint("000002", "chk-10")));
  }

  /**
   * This happens after a stop with a savepoint in another directory, because the stop deletes the
   * checkpoints.
   */
  @Test
  void aJobManagerThatWouldForgetTheStateDoesNotStart() throws Exception {
    start();
    startAndComplete(10);
    complete(state.resolve("savepoints/000002/taken-while-running"), 5, "Savepoint");
    Files.delete(checkpoint("000002", "chk-10").resolve("_metadata"));
    Run run = run();
    assertThat(run.exitCode()).isEqualTo(REFUSED);
    assertThat(run.output())
        .contains("cannot start: the job had completed checkpoints, and none is in " + state)
        .contains("set HOOKLINE_RESTORE_FROM", "remove " + state + "/checkpoints");
    assertThat(call).doesNotExist();
  }

  @Test
  void aFileThatAPowerCutHasEmptiedDoesNotMeanAStartWithoutState() throws Exception {
    start();
    Files.writeString(state.resolve("from"), "");
    assertThat(run().exitCode()).isEqualTo(REFUSED);
  }

  /** If the start reused a number, it could later restore a savepoint of the discarded state. */
  @Test
  void aStartWithoutStateHasANumberOfItsOwn() throws Exception {
    complete(state.resolve("savepoints/000007/savepoint-1"), 10, STOPPED);
    assertThat(start()).contains("/checkpoints/000008 ").doesNotContain("state-recovery");
    assertThat(start()).contains("/checkpoints/000009 ").doesNotContain("state-recovery");
  }

  @Test
  void failsOnAnUnreadableCheckpointWithoutFallingBack() throws Exception {
    start();
    completeCheckpoint("000001", 9);
    Path newest = completeCheckpoint("000001", 10);
    Files.writeString(newest.resolve("_metadata"), "");
    Run run = run();
    assertThat(run.exitCode()).isEqualTo(REFUSED);
    assertThat(run.output()).contains("cannot start: " + newest + " is no complete checkpoint");
    assertThat(call).doesNotExist();
  }

  @Test
  void aCheckpointThatIsOverwrittenWithZerosIsStillTheNewest() throws Exception {
    start();
    completeCheckpoint("000001", 9);
    Path newest = completeCheckpoint("000001", 10);
    Files.write(newest.resolve("_metadata"), new byte[100]);
    assertThat(run().output()).contains("cannot start: " + newest + " is no complete checkpoint");
    assertThat(call).doesNotExist();
  }

  @Test
  void highAvailabilityTakesOverTheStateAndNoSingleJobManagerGoesBackToIt() throws Exception {
    start();
    Path newest = completeCheckpoint("000001", 9);
    ha = true;
    assertThat(start()).contains(from(newest), " -Da=b -Dhigh-availability.type=dev.hookline.");
    assertThat(start()).as("the standby").contains(from(newest)).endsWith(" -- --config f\n");
    ha = false;
    assertThat(run().output()).contains("cannot start: the job has run with high availability");
    assertThat(call).doesNotExist();
  }

  @Test
  void anExplicitStateIsRestoredOnlyUntilTheFirstCheckpoint() throws Exception {
    start();
    completeCheckpoint("000001", 9);
    Path elsewhere = complete(directory.resolve("elsewhere"), 2, "Savepoint");
    named = "file:" + elsewhere;
    assertThat(start()).contains(from(elsewhere));
    assertThat(start()).as("no checkpoint since").contains(from(elsewhere));
    startAndComplete(3);
    assertThat(start()).as("with the setting in place").contains("/000004/" + JOB + "/chk-3 ");
  }

  @Test
  void aNamedStateThatIsNotThereIsRejected() throws Exception {
    named = directory.resolve("missing").toString();
    Run run = run();
    assertThat(run.exitCode()).isEqualTo(REFUSED);
    assertThat(run.output()).contains("cannot start: " + named + " is no complete checkpoint");
  }

  @Test
  void ofTwoJobManagersWithOneStateTheSecondDoesNotStart() throws Exception {
    java((NOTES_ITS_CALL + "; exec sleep 900").formatted(call));
    Process first = script(directory.resolve("first")).start();
    try {
      Awaitility.await("the first").atMost(Duration.ofMinutes(5)).until(() -> Files.exists(call));
      Run second = run();
      assertThat(second.exitCode()).isEqualTo(REFUSED);
      assertThat(second.output()).contains("another JobManager runs on " + state);
      ha = true;
      assertThat(run().exitCode()).as("a standby of a single JobManager").isEqualTo(REFUSED);
    } finally {
      first.destroyForcibly().waitFor();
    }
  }
}
