package dev.hookline.standalone.flink;

import static org.assertj.core.api.Assertions.assertThat;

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
   * Kills the standby TaskManager, the active one and the JobManager, and then restarts the whole
   * cluster with other arguments. The job's keyed count must always equal the number of records
   * read. A restarted process must run the jar that the cluster started with, even if a build has
   * overwritten the file.
   */
  @Test
  void resumesFromItsStateAfterATaskManagersDeathAndAfterARestartOfEverything() throws Exception {
    long atKill;
    try (FlinkCluster flink = cluster().start()) {
      awaitCheckpointAfter(flink, 0);
      String working = reply(() -> workingTaskManager(flink));
      byte[] jar = corruptOriginalJar();
      restartStandby(flink, working);

      long atTaskManagerKill = lastNumber();
      flink.taskManager(working).kill();
      reply(() -> workingTaskManager(flink).filter(other -> !other.equals(working)));
      awaitNumberAbove(atTaskManagerKill);

      awaitCheckpointAfter(flink, reply(flink.rest()::latestCheckpoint).id());
      Files.write(job.jars().get(0), jar);
      atKill = lastNumber();
      flink.jobManager().kill();
    }

    written = temp.resolve("rewritten.txt");
    job = job.withArgs("--config", written.toString());
    try (FlinkCluster flink = cluster().taskManagers(1).start()) {
      Awaitility.await("what the new arguments name")
          .atMost(TIMEOUT)
          .until(() -> Files.exists(written));
      awaitNumberAbove(atKill);
      assertThat(reply(flink.rest()::restoredFrom)).contains("/chk-");
      resumesFromTheSavepointThatItWasStoppedWith(flink);
    }
    assertThat(directory.log("flink-jobmanager")).isNotEmptyFile();
    assertThat(directory.log("flink-tm-2")).isNotEmptyFile();
  }

  /**
   * Overwrites the job's jar with garbage, as a build might while the cluster runs, and returns its
   * original content.
   */
  private byte[] corruptOriginalJar() throws IOException {
    byte[] jar = Files.readAllBytes(job.jars().get(0));
    Files.writeString(job.jars().get(0), "no jar any more");
    return jar;
  }

  /**
   * Restarts the standby TaskManager, so that it has loaded none of the job's classes when it has
   * to take over.
   */
  private static void restartStandby(FlinkCluster flink, String working) {
    for (ManagedService taskManager : flink.taskManagers()) {
      if (!taskManager.name().equals("flink-" + working)) {
        taskManager.kill();
        taskManager.restart();
      }
    }
  }

  /**
   * Checks that the job resumes from the savepoint of its stop, and that after a later kill of the
   * JobManager it resumes from a newer checkpoint instead of that savepoint.
   */
  private void resumesFromTheSavepointThatItWasStoppedWith(FlinkCluster running) throws Exception {
    awaitCheckpointAfter(running, 0);
    SavepointOutcome outcome = running.stopWithSavepoint(TIMEOUT);
    assertThat(outcome.state()).as(outcome.text()).isEqualTo(SavepointOutcome.State.STOPPED);
    assertThat(running.isAlive()).isFalse();
    long atStop = lastNumber();
    try (FlinkCluster flink = cluster().taskManagers(1).start()) {
      awaitNumberAbove(atStop);
      assertThat(reply(flink.rest()::restoredFrom)).contains("/savepoints/000002/savepoint-");
      awaitCheckpointAfter(flink, 0);
      long atKill = lastNumber();

      corruptOriginalJar(); // the JobManager must load the job's main class from the copy
      flink.jobManager().kill();
      flink.jobManager().restart();

      awaitNumberAbove(atKill);
      assertThat(reply(flink.rest()::restoredFrom)).as("went back").contains("/chk-");
    }
  }

  private FlinkCluster.Builder cluster() {
    return FlinkCluster.builder(LIB, directory, job)
        .taskManagers(2)
        .heartbeatTimeout(HEARTBEAT_TIMEOUT);
  }

  private long lastNumber() throws IOException {
    String[] words = Files.readString(written).split(" ", 3);
    assertThat(Long.parseLong(words[1])).as("count").isEqualTo(Long.parseLong(words[0]) + 1);
    assertThat(words[2]).as("the environment").isEqualTo("heard");
    return Long.parseLong(words[0]);
  }

  private void awaitNumberAbove(long number) {
    Awaitility.await("a number above " + number).atMost(TIMEOUT).until(() -> lastNumber() > number);
  }

  private static void awaitCheckpointAfter(FlinkCluster flink, long number) {
    reply(() -> flink.rest().latestCheckpoint().filter(latest -> latest.id() > number));
  }

  /** Returns the id of the TaskManager that runs all tasks. */
  private static FlinkResult<String> workingTaskManager(FlinkCluster flink) {
    return flink.rest().runningJob().value().isPresent()
        ? flink.rest().workingTaskManager()
        : FlinkResult.none("the job does not run");
  }

  private static <T> T reply(Supplier<FlinkResult<T>> question) {
    FlinkResult<T> reply = FlinkResult.await(TIMEOUT, question);
    assertThat(reply.value()).as(reply.reason()).isPresent();
    return reply.value().get();
  }
}
