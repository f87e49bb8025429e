package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.testsupport.proxy.RequestHold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.flink.api.common.RuntimeExecutionMode;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.highavailability.nonha.embedded.HaLeadershipControl;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.test.junit5.InjectMiniCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs without checkpoints that fail. A constraint interrupts the commit after some blocks. */
class BatchJobIT extends SinkJobRun {
  private static final int ROWS = 900;
  private static final AtomicBoolean FAILS = new AtomicBoolean();

  @TempDir Path directory;

  @Test
  void aWriterThatRunsAgainAfterACommitFailsTheJobForGood() throws Exception {
    table.run("ALTER TABLE $t ADD CONSTRAINT small CHECK n < 300");
    start(withRestarts(), RuntimeExecutionMode.STREAMING);

    assertThatThrownBy(this::finish)
        .rootCause()
        .hasMessageContainingAll("has restarted", "clean up the table");
    table.assertExact(300);
    try (Stream<Path> files = Files.walk(directory)) {
      table.run(
          Files.readString(
              files.filter(file -> file.toString().endsWith(".sql")).findAny().orElseThrow()));
    }
    assertThat(table.rows()).isZero();
  }

  /** The new JobManager numbers the attempts from 0, so only the directory shows the first run. */
  @Test
  void aJobManagerFailoverDuringTheCommitFailsTheJobForGood(@InjectMiniCluster MiniCluster flink)
      throws Exception {
    HaLeadershipControl leaders = flink.getHaLeadershipControl().orElseThrow();
    try (RequestHold inserts = proxy.hold("insert_deduplication_token")) {
      start(withRestarts(), RuntimeExecutionMode.BATCH);
      await("the commit").atMost(TIMEOUT).until(() -> inserts.held() > 0);
      leaders.revokeJobMasterLeadership(job.getJobID()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    leaders.grantJobMasterLeadership(job.getJobID()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

    assertThatThrownBy(this::finish).rootCause().hasMessageContaining("has restarted");
  }

  @Test
  void aBatchJobSurvivesAFailureBeforeItsCommitAndOneOfItsCommitter() throws Exception {
    table.run("ALTER TABLE $t ADD CONSTRAINT small CHECK n < 300");
    FAILS.set(true);
    start(withRestarts(), RuntimeExecutionMode.BATCH);
    await("a second commit").atMost(TIMEOUT).until(() -> counterTotal("blocksResent") > ROWS / 100);
    table.run("ALTER TABLE $t DROP CONSTRAINT small");

    finish();
    assertThat(FAILS).isFalse();
    table.assertExact(ROWS);
  }

  @Test
  void theErrorOfAJobThatDoesNotRestartNamesTheCleanupToo() throws Exception {
    table.run("ALTER TABLE $t ADD CONSTRAINT small CHECK n < 300");
    start(new Configuration(), RuntimeExecutionMode.BATCH);

    assertThatThrownBy(this::finish).rootCause().hasMessageContainingAll("small", "*.sql");
  }

  private void start(Configuration configuration, RuntimeExecutionMode mode) throws Exception {
    StreamExecutionEnvironment env =
        StreamExecutionEnvironment.getExecutionEnvironment(configuration);
    env.setRuntimeMode(mode).setParallelism(1);
    env.fromSequence(0, ROWS - 1)
        .map(
            n -> {
              if (n == ROWS / 2 && FAILS.getAndSet(false)) {
                throw new IllegalStateException("planned failure");
              }
              return n;
            },
            Types.LONG)
        .sinkTo(sink().blocksDirectory(directory.toString()).build());
    job = env.executeAsync();
  }
}
