package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.RpcOptions;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Runs a Flink job that writes generated rows to the sink under test, on a MiniCluster in this
 * process. The job is not restarted if it fails.
 */
final class FlinkWorkload {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final VariantTask task;
  private MiniCluster cluster;
  private JobID job;

  FlinkWorkload(VariantTask task) {
    this.task = task;
  }

  void start() throws Exception {
    Configuration settings = new Configuration();
    // The source is chained to the sink, so no event is serialized or copied.
    settings.set(PipelineOptions.OBJECT_REUSE, true);
    settings.set(RestOptions.BIND_PORT, "0");
    settings.set(RestartStrategyOptions.RESTART_STRATEGY, "none");
    settings.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, task.variant().checkpointInterval);
    settings.set(
        CheckpointingOptions.CHECKPOINTS_DIRECTORY, task.file("checkpoints").toUri().toString());
    settings.set(RpcOptions.ASK_TIMEOUT_DURATION, TIMEOUT);
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    env.setParallelism(1);
    SinkFactory.addSink(task, RowSource.stream(env));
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

  /** Ends the input, waits until all rows are in the table, and returns their number. */
  long finish() throws Exception {
    String savepoint = task.file("savepoint").toUri().toString();
    get(cluster.stopWithSavepoint(job, savepoint, true, SavepointFormatType.CANONICAL));
    if (!get(cluster.requestJobResult(job)).isSuccess()) {
      throw new IllegalStateException("the job is " + get(cluster.getJobStatus(job)));
    }
    return RowSource.ROWS.sum();
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
