package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.flink.api.common.RuntimeExecutionMode;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs without checkpoints that fail. A constraint interrupts the commit after some blocks. */
class BatchJobIT extends SinkJobRun {
  private static final int ROWS = 900;
  private static final AtomicBoolean FAILS = new AtomicBoolean();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWriterThatRunsAgainAfterACommitFailsTheJobForGood(boolean hasDirectory) throws Exception {
    table.run("ALTER TABLE $t ADD CONSTRAINT small CHECK n < 300");
    start(withRestarts(), RuntimeExecutionMode.STREAMING, hasDirectory ? directory.toString() : "");

    assertThatThrownBy(this::finish)
        .rootCause()
        .hasMessageContainingAll("has restarted", "clean up the table");
    table.assertExact(300);
    if (hasDirectory) {
      try (Stream<Path> files = Files.walk(directory)) {
        table.run(
            Files.readString(
                files.filter(file -> file.toString().endsWith(".sql")).findAny().orElseThrow()));
      }
      assertThat(table.rows()).isZero();
    }
  }

  @Test
  void aBatchJobSurvivesAFailureBeforeItsCommitAndOneOfItsCommitter() throws Exception {
    table.run("ALTER TABLE $t ADD CONSTRAINT small CHECK n < 300");
    FAILS.set(true);
    start(withRestarts(), RuntimeExecutionMode.BATCH, directory.toString());
    await("a second commit").atMost(TIMEOUT).until(() -> counterTotal("blocksResent") > ROWS / 100);
    table.run("ALTER TABLE $t DROP CONSTRAINT small");

    finish();
    assertThat(FAILS).isFalse();
    table.assertExact(ROWS);
  }

  @Test
  void theErrorOfAJobThatDoesNotRestartNamesTheCleanupToo() throws Exception {
    table.run("ALTER TABLE $t ADD CONSTRAINT small CHECK n < 300");
    start(new Configuration(), RuntimeExecutionMode.BATCH, directory.toString());

    assertThatThrownBy(this::finish).rootCause().hasMessageContainingAll("small", "*.sql");
  }

  private void start(Configuration configuration, RuntimeExecutionMode mode, String blocksDirectory)
      throws Exception {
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
        .sinkTo(sink().blocksDirectory(blocksDirectory).build());
    job = env.executeAsync();
  }
}
