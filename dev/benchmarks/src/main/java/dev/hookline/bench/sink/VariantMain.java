package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.CountSample;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.net.URI;
import java.nio.file.Path;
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
import org.slf4j.LoggerFactory;

/** Measures one variant in a new process, so that the variants do not affect each other. */
final class VariantMain {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final VariantTask task;
  private final ClickHouseClient client;
  private MiniCluster cluster;
  private JobID job;

  private VariantMain(VariantTask task) {
    this.task = task;
    this.client =
        new ClickHouseClient(
            URI.create(task.url()), VariantTask.USER, task.password(), VariantTask.DATABASE);
  }

  /**
   * Reads a {@link VariantTask} from the JSON file named by the first argument, runs it, and writes
   * the measurements to {@code result.json} in the task's directory.
   */
  public static void main(String[] arguments) {
    try {
      ObjectMapper json = new ObjectMapper();
      VariantTask task = json.readValue(Path.of(arguments[0]).toFile(), VariantTask.class);
      json.writeValue(task.file("result.json").toFile(), new VariantMain(task).measure());
      System.exit(0);
    } catch (Exception e) {
      LoggerFactory.getLogger(VariantMain.class).error("the measurement failed", e);
      System.exit(1);
    }
  }

  private VariantTask.Result measure() throws Exception {
    startJob();
    CountSample first = CountSample.await(this::countRows, sample -> sample.count() > 0);
    CountSample start =
        CountSample.await(
            this::countRows, sample -> sample.secondsSince(first) >= task.warmupSeconds());
    CountSample end =
        CountSample.await(this::countRows, sample -> sample.secondsSince(start) >= task.seconds());
    return new VariantTask.Result(end.perSecondSince(start), finishJob());
  }

  private long countRows() {
    return client.one(Sql.of("SELECT count() FROM bench_events"), Long.class);
  }

  /**
   * Starts a Flink job that writes generated rows to the sink under test, on a MiniCluster in this
   * process. The job is not restarted if it fails.
   */
  private void startJob() throws Exception {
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
  private long finishJob() throws Exception {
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
