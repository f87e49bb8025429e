package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.testsupport.proxy.RequestHold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.AccessExecutionVertex;
import org.apache.flink.runtime.highavailability.nonha.embedded.HaLeadershipControl;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.test.junit5.InjectMiniCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exactly once in jobs that fail, stop, resume and change their parallelism. */
class ExactlyOnceJobIT extends SinkJobRun {
  private static final int ROWS = 5000;

  /** Savepoints are the only checkpoints. */
  private static final Duration NEVER = Duration.ofHours(1);

  @TempDir Path savepoints;

  @Test
  void everyRowOfABoundedInputOnceAfterAFailure() throws Exception {
    start(CHECKPOINT_INTERVAL, 2, ROWS, null, sink(), ROWS - 100);
    awaitRowsInTable();

    finish();

    assertThat(failedOnce()).as("the planned failure happened").isTrue();
    table.assertExact(ROWS);
  }

  /** Triggers only one checkpoint: a second one would block at the committer and stall the rows. */
  @Test
  void acceptsRowsWhileTheLastCheckpointIsCommitted(@InjectMiniCluster MiniCluster flink)
      throws Exception {
    try (RequestHold inserts = proxy.hold("insert_deduplication_token")) {
      start(NEVER, 2, ROWS, null, sink(), -1);
      awaitAllRunning(flink);
      await("rows before the checkpoint").atMost(TIMEOUT).until(() -> passed() > 0);
      checkpoint(flink);
      await("an insert").atMost(TIMEOUT).until(() -> inserts.held() > 0);

      InputRate.release();

      await("all other rows").atMost(TIMEOUT).until(() -> passed() == ROWS);
      assertThat(table.rowsOnFirstShard()).as("the proxy holds all inserts").isZero();
    }
    assertThat(endWithACheckpoint(flink)).isEqualTo(JobStatus.FINISHED);
    table.assertExact(ROWS);
  }

  /** Triggers checkpoints until the job ends. It needs one to finish, and has no periodic ones. */
  private JobStatus endWithACheckpoint(MiniCluster flink) {
    AtomicReference<JobStatus> end = new AtomicReference<>();
    await("the end of the job")
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .until(
            () -> {
              // Check the status first: triggering a checkpoint on a finished job throws.
              end.set(status());
              if (end.get().isGloballyTerminalState()) {
                return true;
              }
              // Not awaited: if the job ends meanwhile, the future may never complete.
              CompletableFuture<String> unused = flink.triggerCheckpoint(job.getJobID());
              return false;
            });
    return end.get();
  }

  private void checkpoint(MiniCluster flink) throws Exception {
    flink.triggerCheckpoint(job.getJobID()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void noDuplicatesAfterStopWithSavepointAndResume() throws Exception {
    start(2, ROWS);
    awaitRowsInTable();

    String savepoint = stopWithSavepoint(false).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    long stopped = passed();
    assertThat(stopped).isLessThan(ROWS);
    assertThat(table.rows()).as("all rows were committed").isEqualTo(stopped);

    start(CHECKPOINT_INTERVAL, 2, ROWS, savepoint, sink(), -1);
    finish();
    table.assertExact(ROWS);
    // Blocks whose files have been removed are not sent again.
    if (!table.isSharded()) {
      assertMetricsAfterRestore(ROWS - stopped);
    }
  }

  private void assertMetricsAfterRestore(long newRows) {
    // Retries count as well, and a busy machine may cause some.
    long restored =
        counterTotal("blocksResent")
            - counterTotal("retries_retryable")
            - counterTotal("retries_outcome_unknown");
    assertThat(restored).as("blocks of the savepoint").isPositive();
    assertThat(counterTotal("rowsCommitted")).isGreaterThan(newRows);
    assertThat(counterTotal("blocksCommitted")).isEqualTo(counterTotal("blocksSealed") + restored);
    assertThat(counterTotal("bytesCommitted")).isPositive();
    for (String gauge : List.of("uncommittedBytes", "oldestUncommittedBlockAgeMs")) {
      assertThat(metrics(gauge))
          .as(gauge)
          .hasSize(2)
          .allSatisfy(metric -> assertThat(((Gauge<?>) metric).getValue()).isEqualTo(0L));
    }
    for (String other : List.of("backPressureTimeMs", "insertLatencyMs", "retries_retryable")) {
      assertThat(metrics(other)).as(other).hasSize(2);
    }
  }

  /**
   * No checkpoint precedes the savepoint, because its commit would fail first and abort the
   * savepoint.
   */
  @Test
  void everyRowOnceWhenTheCommitOfAStopWithSavepointFails(@InjectMiniCluster MiniCluster flink)
      throws Exception {
    start(NEVER, 2, ROWS, null, sink().retryBudget(Duration.ofMillis(300)), -1);
    awaitAllRunning(flink);
    await("uncommitted rows").atMost(TIMEOUT).until(() -> passed() > 0);
    proxy.cut();

    CompletableFuture<String> stopped = stopWithSavepoint(false);
    assertThatThrownBy(() -> stopped.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .as("the stop")
        .isInstanceOf(ExecutionException.class);
    String savepoint = onlySavepoint();
    proxy.pass();
    InputRate.release();

    // Flink continues the job. But if some tasks had finished, the job fails and must be restarted
    // from the savepoint.
    if (endWithACheckpoint(flink) == JobStatus.FAILED) {
      start(CHECKPOINT_INTERVAL, 2, ROWS, savepoint, sink(), -1);
      finish();
    }
    table.assertExact(ROWS);
  }

  private String onlySavepoint() throws IOException {
    try (Stream<Path> found = Files.list(savepoints)) {
      List<Path> all = found.toList();
      assertThat(all).hasSize(1);
      return all.get(0).toUri().toString();
    }
  }

  @Test
  void aDrainedJobLosesNoRow() throws Exception {
    start(2, 1_000_000);
    awaitRowsInTable();

    stopWithSavepoint(true).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    finish();

    assertThat(table.rows()).as("every row that reached the sink").isEqualTo(passed());
    assertThat(table.number("SELECT uniqExact(n) FROM $t")).isEqualTo(passed());
    assertThat(table.number("SELECT sum(rows) FROM $t_totals FINAL")).isEqualTo(passed());
  }

  /** From two subtasks to four, and back. */
  @Test
  void commitsTheBlocksOfASavepointWithAnotherParallelism(@InjectMiniCluster MiniCluster flink)
      throws Exception {
    start(NEVER, 2, ROWS, null, sink(), -1);
    String first = savepointWithUncommittedBlocks(flink);
    assertThat(table.rows()).as("nothing was committed").isZero();

    proxy.pass();
    start(NEVER, 4, ROWS, first, sink(), -1);
    // A task runs when its committer has committed the restored blocks.
    awaitAllRunning(flink);
    long committed = table.rows();
    assertThat(committed).as("rows of the first savepoint").isPositive();
    String second = savepointWithUncommittedBlocks(flink);
    assertThat(table.rows()).as("nothing more was committed").isEqualTo(committed);

    proxy.pass();
    start(CHECKPOINT_INTERVAL, 2, ROWS, second, sink(), -1);
    finish();
    table.assertExact(ROWS);
  }

  /** Takes a savepoint while the server is unavailable, and ends the job before the commit. */
  private String savepointWithUncommittedBlocks(MiniCluster flink) throws Exception {
    // Flink declines a savepoint until all subtasks run.
    awaitAllRunning(flink);
    await("uncommitted rows").atMost(TIMEOUT).until(() -> passed() >= 500);
    proxy.cut();
    String savepoint =
        job.triggerSavepoint(savepoints.toString(), SavepointFormatType.CANONICAL)
            .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    job.cancel().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    awaitStatus(JobStatus.CANCELED);
    return savepoint;
  }

  private void awaitAllRunning(MiniCluster flink) {
    await("all subtasks run").atMost(TIMEOUT).ignoreExceptions().until(() -> allRunning(flink));
  }

  private boolean allRunning(MiniCluster flink) throws Exception {
    // A job that is still initializing has no subtasks.
    if (status() != JobStatus.RUNNING) {
      return false;
    }
    for (AccessExecutionVertex subtask :
        flink
            .getExecutionGraph(job.getJobID())
            .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .getAllExecutionVertices()) {
      if (subtask.getExecutionState() != ExecutionState.RUNNING) {
        return false;
      }
    }
    return true;
  }

  @Test
  void noDuplicatesAfterAJobManagerFailover(@InjectMiniCluster MiniCluster flink) throws Exception {
    start(2, ROWS);
    awaitRowsInTable();

    HaLeadershipControl leaders = flink.getHaLeadershipControl().orElseThrow();
    try (RequestHold inserts = proxy.hold("insert_deduplication_token")) {
      await("an uncommitted block").atMost(TIMEOUT).until(() -> inserts.held() > 0);
      leaders.revokeJobMasterLeadership(job.getJobID()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    leaders.grantJobMasterLeadership(job.getJobID()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

    finish();
    assertThat(counterTotal("blocksResent")).as("blocks of the restored checkpoint").isPositive();
    table.assertExact(ROWS);
  }

  private void awaitRowsInTable() {
    await("rows in the table").atMost(TIMEOUT).until(() -> table.rows() > 0);
  }

  private CompletableFuture<String> stopWithSavepoint(boolean drain) {
    return job.stopWithSavepoint(drain, savepoints.toString(), SavepointFormatType.CANONICAL);
  }
}
