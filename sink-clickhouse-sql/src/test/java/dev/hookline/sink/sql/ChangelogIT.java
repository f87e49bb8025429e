package dev.hookline.sink.sql;

import static dev.hookline.sink.sql.ChangelogJob.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.RequestHold;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.AccessExecutionVertex;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.InjectMiniCluster;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the table with a map after each fault, before later changes can hide the damage. */
class ChangelogIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(3).build());

  private static final String MOVING_ROWS = "PARTITION BY region ORDER BY (status, id)";
  private static final String QUERY = "SELECT * FROM changes";
  private static final String INSERT = "insert_deduplication_token";

  @AutoClose private final SqlSession sql = new SqlSession(STACK.clickHouse(), "streaming");
  @AutoClose private final FaultyProxy proxy = FaultyProxy.to(STACK.clickHouse().port());
  private final RandomChangelog changelog = new RandomChangelog();
  private ChangelogJob job;

  @BeforeEach
  void prepare(@InjectMiniCluster MiniCluster cluster, @TempDir Path directory) {
    ChangeSource.reset();
    ShiftedClockFactory.SHIFT.set(Duration.ZERO);
    String options = sql.serverOptions().replace(STACK.clickHouse().httpUrl(), proxy.httpUrl());
    job = new ChangelogJob(cluster, options, directory);
  }

  @AfterEach
  void cancel() throws Exception {
    job.cancel();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ORDER BY id", MOVING_ROWS})
  void theTableEqualsAMapAfterEachFault(String keys) throws Exception {
    createTable(keys);
    job.start(QUERY, 1, 2, "");
    writeAndCompare("the start");
    failBeforeACheckpoint();
    failDuringACommit();
    killTheServerDuringACommit();
    forceAMerge();
    setTheClockBack();
    rescale(3);
    rescale(1);
    startWithoutState();
    forceAMerge();
  }

  @Test
  void uncommittedBlocksSurviveAChangedQuery() throws Exception {
    createTable(MOVING_ROWS);
    job.start(QUERY, 1, 2, "");
    writeAndCompare("the start");
    List<String> committed = rows();
    job.checkpoint(); // completes only after the previous commit has its response
    proxy.cut();
    job.emit(changelog.next());
    String checkpoint = job.checkpoint();
    job.cancel();
    proxy.pass();
    assertThat(rows()).isEqualTo(committed).isNotEqualTo(changelog.expectedRows());

    job.start(QUERY + " WHERE id < 100 UNION ALL " + QUERY + " WHERE id >= 100", 1, 2, checkpoint);

    compare("the restore");
    writeAndCompare("more changes");
  }

  @Test
  void aColumnThatIsAddedUnderTheJobStopsNeitherAFailoverNorARestore() throws Exception {
    createTable("ORDER BY id");
    job.start(QUERY, 1, 2, "");
    writeAndCompare("the start");

    sql.clickHouse("ALTER TABLE shop.t ADD COLUMN age Nullable(Int32)");

    writeAndCompare("the new column");
    failBeforeACheckpoint();
    rescale(3);
  }

  @Test
  void commitsGoOnAfterASourceSubtaskHasFinished() throws Exception {
    createTable("ORDER BY id");
    job.start(QUERY, 2, 2, "");
    // A subtask needs a checkpoint to finish, and declines one while it finishes.
    await("a finished subtask")
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(
            () -> {
              boolean finished =
                  job.subtasks().stream()
                      .anyMatch(subtask -> subtask.getExecutionState() == ExecutionState.FINISHED);
              job.checkpoint();
              return finished;
            });

    writeAndCompare("the end of a subtask");
  }

  private void failBeforeACheckpoint() throws Exception {
    job.emit(changelog.next());
    job.failOver();
    job.checkpoint();
    compare("a failover before a checkpoint");
  }

  private void failDuringACommit() throws Exception {
    try (RequestHold insert = proxy.holdOne(INSERT)) {
      startACommit(insert);
      job.failOver();
      compare("a failover during a commit");
    }
  }

  private void killTheServerDuringACommit() throws Exception {
    try (RequestHold insert = proxy.holdOne(INSERT)) {
      startACommit(insert);
      STACK.clickHouse().kill();
    }
    STACK.clickHouse().restart();
    compare("a killed server");
  }

  private void startACommit(RequestHold insert) throws Exception {
    job.emit(changelog.next());
    job.checkpoint();
    await("a held insert").atMost(TIMEOUT).until(() -> insert.held() > 0);
  }

  private void forceAMerge() {
    long before = storedRows();
    sql.clickHouse("OPTIMIZE TABLE shop.t FINAL");
    assertThat(storedRows()).as("the rows after a merge").isLessThan(before);
    compare("a merge");
  }

  private void setTheClockBack() throws Exception {
    Instant before = ShiftedClockFactory.LAST_READING.get();
    ShiftedClockFactory.SHIFT.set(Duration.ofDays(-1));
    writeAndCompare("a clock that went back");
    assertThat(ShiftedClockFactory.LAST_READING.get()).isBefore(before);
  }

  /** The clock is still behind, so only the state can give a moved key a higher version. */
  private void rescale(int parallelism) throws Exception {
    job.start(QUERY, 1, parallelism, job.stopWithSavepoint());
    assertThat(job.subtasks())
        .last()
        .returns(parallelism - 1, AccessExecutionVertex::getParallelSubtaskIndex);
    writeAndCompare("a parallelism of " + parallelism);
  }

  private void startWithoutState() throws Exception {
    job.stopWithSavepoint();
    ChangeSource.reset();
    ShiftedClockFactory.SHIFT.set(Duration.ZERO);
    job.start(QUERY, 1, 2, "");
    job.emit(changelog.snapshot());
    job.checkpoint();
    compare("a start without state");
    writeAndCompare("more changes");
  }

  /** Only OPTIMIZE merges this table. */
  private void createTable(String keys) {
    sql.clickHouse(
        """
        CREATE TABLE shop.t (id Int32, region Int32, status String, amount Int32, version UInt64, is_deleted UInt8,
          ingest_block UUID MATERIALIZED defaultValueOfTypeName('UUID'))
        ENGINE = ReplacingMergeTree(version, is_deleted) %s %s, max_bytes_to_merge_at_max_space_in_pool = 1
        """
            .formatted(keys, SqlSession.WINDOW));
  }

  private void writeAndCompare(String step) throws Exception {
    job.emit(changelog.next());
    job.checkpoint();
    compare(step);
  }

  /** The first query after a kill may fail on a closed connection. */
  private void compare(String step) {
    await("the table after " + step)
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(rows()).isEqualTo(changelog.expectedRows()));
  }

  private List<String> rows() {
    return sql.clickHouse(
        "SELECT toString((id, region, status, amount)) FROM shop.t FINAL ORDER BY id");
  }

  private long storedRows() {
    return Long.parseLong(sql.clickHouse("SELECT count() FROM shop.t").get(0));
  }
}
