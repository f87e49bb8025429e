package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.AccessExecutionVertex;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.types.Row;

/** A job from {@link ChangeSource} into {@code shop.t}. It takes checkpoints only on request. */
final class ChangelogJob {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final MiniCluster cluster;
  private final String serverOptions;
  private final Path directory;
  private JobID id;

  ChangelogJob(MiniCluster cluster, String serverOptions, Path directory) {
    this.cluster = cluster;
    this.serverOptions = serverOptions;
    this.directory = directory;
  }

  /** Starts the job from a checkpoint or savepoint, or without state if the path is empty. */
  @SuppressWarnings("deprecation") // addSource
  void start(String query, int sourceSubtasks, int sinkSubtasks, String statePath) {
    Configuration settings = new Configuration();
    settings.setString("execution.checkpointing.interval", "1 h");
    settings.setString("execution.checkpointing.min-pause", "1 h");
    settings.setString("execution.checkpointing.dir", directory.toUri().toString());
    settings.setString(
        "execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
    settings.setString("restart-strategy.type", "fixed-delay");
    settings.setString("restart-strategy.fixed-delay.attempts", "5");
    settings.setString("restart-strategy.fixed-delay.delay", "0 s");
    if (!statePath.isEmpty()) {
      settings.setString("execution.state-recovery.path", statePath);
    }
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    env.setParallelism(sourceSubtasks);
    DataStream<Row> changes =
        env.addSource(new ChangeSource(), Types.ROW(Types.INT, Types.INT, Types.STRING, Types.INT))
            .uid("changes");
    StreamTableEnvironment flink = StreamTableEnvironment.create(env);
    // Flink's materializer would turn a second INSERT into an update, and restore the first after a
    // DELETE.
    flink.getConfig().set("table.exec.sink.upsert-materialize", "NONE");
    flink.createTemporaryView(
        "changes",
        flink
            .fromChangelogStream(
                changes,
                Schema.newBuilder()
                    .column("f0", "INT NOT NULL")
                    .column("f1", "INT")
                    .column("f2", "STRING")
                    .column("f3", "INT")
                    .primaryKey("f0")
                    .build())
            .as("id", "region", "status", "amount"));
    flink.executeSql(
        """
        CREATE TABLE t (id INT PRIMARY KEY NOT ENFORCED, region INT, status STRING, amount INT)
        WITH ('connector' = 'shifted-clock', 'database-name' = 'shop', 'table-name' = 't',
          'sink.parallelism' = '%d', 'sink.buffer-flush.max-rows' = '50', %s)
        """
            .formatted(sinkSubtasks, serverOptions));
    id = flink.executeSql("INSERT INTO t " + query).getJobClient().orElseThrow().getJobID();
    awaitRunning(0);
  }

  void emit(List<Row> changes) {
    ChangeSource.CHANGES.addAll(changes);
    awaitEmitted();
  }

  /** Returns the path of a completed checkpoint, whose blocks may still be uncommitted. */
  String checkpoint() throws Exception {
    return cluster.triggerCheckpoint(id).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Fails the job, and waits until each subtask has restarted and the changes are replayed. */
  void failOver() throws Exception {
    int attempt = subtasks().get(0).getCurrentExecutionAttempt().getAttemptNumber();
    ChangeSource.FAIL.set(true);
    awaitRunning(attempt + 1);
    awaitEmitted();
  }

  String stopWithSavepoint() throws Exception {
    return cluster
        .stopWithSavepoint(id, directory.toUri().toString(), false, SavepointFormatType.CANONICAL)
        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  void cancel() throws Exception {
    cluster.cancelJob(id).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    cluster.requestJobResult(id).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  List<AccessExecutionVertex> subtasks() throws Exception {
    List<AccessExecutionVertex> subtasks = new ArrayList<>();
    cluster
        .getExecutionGraph(id)
        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .getAllExecutionVertices()
        .forEach(subtasks::add);
    return subtasks;
  }

  private void awaitRunning(int attempt) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(subtasks())
                    .isNotEmpty()
                    .allMatch(
                        subtask ->
                            subtask.getCurrentExecutionAttempt().getAttemptNumber() == attempt)
                    .allMatch(subtask -> subtask.getExecutionState() == ExecutionState.RUNNING));
  }

  private static void awaitEmitted() {
    await("the source's last change")
        .atMost(TIMEOUT)
        .until(() -> ChangeSource.OFFSET.get() == ChangeSource.CHANGES.size());
  }
}
