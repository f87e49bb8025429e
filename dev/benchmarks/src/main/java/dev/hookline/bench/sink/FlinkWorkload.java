package dev.hookline.bench.sink;

import dev.hookline.provider.NormalizedEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.RpcOptions;
import org.apache.flink.configuration.WebOptions;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.checkpoint.AbstractCheckpointStats;
import org.apache.flink.runtime.checkpoint.CheckpointStatsSnapshot;
import org.apache.flink.runtime.checkpoint.CompletedCheckpointStats;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Runs a Flink job that writes generated rows to the sink under test, on a MiniCluster in this
 * process. The job is not restarted if it fails.
 */
final class FlinkWorkload implements Workload {
  private static final double MIB = 1 << 20;
  private static final int CHECKPOINT_HISTORY_SIZE = 10_000;

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final VariantTask task;
  private final Consumer<DataStream<NormalizedEvent>> addSink;
  private MiniCluster cluster;
  private JobID job;

  FlinkWorkload(VariantTask task, Consumer<DataStream<NormalizedEvent>> addSink) {
    this.task = task;
    this.addSink = addSink;
  }

  @Override
  public void start() throws Exception {
    Configuration settings = new Configuration();
    // The source is chained to the sink, so no event is serialized or copied.
    settings.set(PipelineOptions.OBJECT_REUSE, true);
    settings.set(RestOptions.BIND_PORT, "0");
    settings.set(RestartStrategyOptions.RESTART_STRATEGY, "none");
    settings.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, task.variant().checkpointInterval);
    settings.set(
        CheckpointingOptions.CHECKPOINTS_DIRECTORY, task.file("checkpoints").toUri().toString());
    settings.set(RpcOptions.ASK_TIMEOUT_DURATION, TIMEOUT);
    settings.set(WebOptions.CHECKPOINTS_HISTORY_SIZE, CHECKPOINT_HISTORY_SIZE);
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    env.setParallelism(1);
    addSink.accept(RowSource.stream(env, task.rowsPerSecond()));
    JobGraph graph = env.getStreamGraph().getJobGraph();
    job = graph.getJobID();
    cluster =
        new MiniCluster(
            new MiniClusterConfiguration.Builder()
                .setConfiguration(settings)
                .setNumTaskManagers(1)
                .setNumSlotsPerTaskManager(1)
                .build());
    cluster.start();
    get(cluster.submitJob(graph));
  }

  @Override
  public long finish() throws Exception {
    String savepoint = task.file("savepoint").toUri().toString();
    get(cluster.stopWithSavepoint(job, savepoint, true, SavepointFormatType.CANONICAL));
    if (!get(cluster.requestJobResult(job)).isSuccess()) {
      throw new IllegalStateException("the job is " + get(cluster.getJobStatus(job)));
    }
    return RowSource.ROWS.sum();
  }

  @Override
  public List<VariantTask.Checkpoint> checkpoints(long sinceMillis) throws Exception {
    CheckpointStatsSnapshot stats =
        get(cluster.getExecutionGraph(job)).getCheckpointStatsSnapshot();
    List<VariantTask.Checkpoint> completed = new ArrayList<>();
    for (AbstractCheckpointStats checkpoint : stats.getHistory().getCheckpoints()) {
      if (checkpoint instanceof CompletedCheckpointStats done
          && done.getTriggerTimestamp() >= sinceMillis) {
        completed.add(
            new VariantTask.Checkpoint(
                (double) done.getEndToEndDuration(), done.getStateSize() / MIB));
      }
    }
    return completed;
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
