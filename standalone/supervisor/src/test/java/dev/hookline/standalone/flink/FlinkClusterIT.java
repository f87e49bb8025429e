package dev.hookline.standalone.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.clients.flink.SavepointOutcome;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class FlinkClusterIT {
  private static final Path LIB = Checkout.lib("flink");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * A long timeout, because these tests pause no process, so a late heartbeat only means that the
   * machine is busy.
   */
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMinutes(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path temp;

  private DataDirectory directory;
  private Path written;
  private FlinkJob job;

  @BeforeEach
  void compileTheJob() throws IOException {
    directory = new DataDirectory(temp.resolve("data"));
    written = temp.resolve("written.txt");
    Path source =
        Checkout.root().resolve("standalone/supervisor/src/test/resources/jobs/CountingJob.java");
    job =
        FlinkJob.of(JobJar.compile(source, LIB, temp.resolve("job")))
            .withArgs("--config", written.toString())
            .withEnvironment(Map.of("HOOKLINE_TEST_WORD", "heard"))
            .withParallelism(1);
  }

  /**
   * Stops the job with a savepoint, starts it with other arguments, and then kills its processes.
   * The job's keyed count must always equal the number of records read. A restarted process must
   * run the jar that the cluster started with, even if a build has overwritten the file.
   */
  @Test
  void resumesFromItsSavepointAndAfterAKillFromANewerCheckpoint() throws Exception {
    try (FlinkCluster flink = start()) {
      reply(flink.rest()::latestCheckpoint);
      SavepointOutcome outcome = flink.stopWithSavepoint(TIMEOUT);
      assertThat(outcome.state()).as(outcome.text()).isEqualTo(SavepointOutcome.State.STOPPED);
      assertThat(flink.isAlive()).isFalse();
    }
    long atStop = lastNumber();

    written = temp.resolve("rewritten.txt");
    job = job.withArgs("--config", written.toString());
    try (FlinkCluster flink = start()) {
      awaitNumberAbove(atStop);
      assertThat(reply(flink.rest()::restoredFrom)).contains("/savepoints/000001/savepoint-");
      reply(flink.rest()::latestCheckpoint);

      Files.writeString(job.jars().get(0), "no jar any more");
      flink.members().forEach(ManagedService::kill);
      long atKill = lastNumber();
      flink.members().forEach(ManagedService::restart);

      awaitNumberAbove(atKill);
      assertThat(reply(flink.rest()::restoredFrom)).as("went back").contains("/chk-");
    }
    assertThat(directory.log("flink-jobmanager")).isNotEmptyFile();
    assertThat(directory.log("flink-tm-1")).isNotEmptyFile();
  }

  @Test
  void aJobManagerExitsAfterAFatalError() {
    job = job.withArgs("--invalid");

    assertThatThrownBy(() -> start().close()).hasMessageContaining("flink-jobmanager");
    assertThat(directory.log("flink-jobmanager"))
        .content()
        .contains("Fatal error occurred")
        .doesNotContain("UnsupportedOperationException");
  }

  private FlinkCluster start() {
    return FlinkCluster.builder(LIB, directory, job)
        .taskManagers(1)
        .heartbeatTimeout(HEARTBEAT_TIMEOUT)
        .start();
  }

  private long lastNumber() throws IOException {
    String[] words = Files.readString(written).split(" ", 3);
    assertThat(Long.parseLong(words[1])).as("count").isEqualTo(Long.parseLong(words[0]) + 1);
    assertThat(words[2]).as("the environment").isEqualTo("heard");
    return Long.parseLong(words[0]);
  }

  private void awaitNumberAbove(long number) {
    Awaitility.await("a number above " + number)
        .atMost(TIMEOUT)
        .until(() -> Files.exists(written) && lastNumber() > number);
  }

  private static <T> T reply(Supplier<FlinkResult<T>> question) {
    FlinkResult<T> reply = FlinkResult.await(TIMEOUT, question);
    assertThat(reply.value()).as(reply.reason()).isPresent();
    return reply.value().get();
  }
}
