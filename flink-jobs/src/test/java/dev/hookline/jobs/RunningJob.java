package dev.hookline.jobs;

import dev.hookline.jobs.bootstrap.ClickHouseState;
import dev.hookline.jobs.source.WebhookSource;
import dev.hookline.provider.WebhookNormalizer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.StateBackendOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.executiongraph.ErrorInfo;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * The whole job on a MiniCluster, with checkpoints and restarts configured as on a real cluster.
 */
final class RunningJob {

  static final int PARALLELISM = 2;

  private static final long TIMEOUT_SECONDS = 180;

  private final MiniCluster cluster;
  private final JobClient client;
  private final Path savepoints;

  private RunningJob(MiniCluster cluster, JobClient client, Path savepoints) {
    this.cluster = cluster;
    this.client = client;
    this.savepoints = savepoints;
  }

  /**
   * Starts the job.
   *
   * @param savepoint to start from; null for none
   */
  static RunningJob start(
      MiniCluster cluster,
      JobConfig config,
      Path directory,
      String savepoint,
      Duration checkpointInterval)
      throws Exception {
    Configuration settings = WebhookAnalyticsMain.flinkSettings();
    settings.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, checkpointInterval);
    settings.set(
        CheckpointingOptions.CHECKPOINTS_DIRECTORY,
        directory.resolve("checkpoints").toUri().toString());
    settings.set(StateBackendOptions.STATE_BACKEND, "rocksdb");
    settings.set(RestartStrategyOptions.RESTART_STRATEGY, "exponential-delay");
    settings.set(
        RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_INITIAL_BACKOFF,
        Duration.ofMillis(200));
    settings.set(
        RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_MAX_BACKOFF,
        Duration.ofMillis(400));
    if (savepoint != null) {
      settings.set(StateRecoveryOptions.SAVEPOINT_PATH, savepoint);
    }
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    env.setParallelism(PARALLELISM);
    WebhookPipeline.define(
        env,
        config,
        WebhookSource.of(config.kafka()),
        WebhookSource.inspector(config.kafka()),
        new WebhookNormalizer(config.lateness()),
        new ClickHouseState(config),
        WebhookSinks.of(config));
    JobClient client = env.executeAsync(WebhookAnalyticsMain.JOB_NAME);
    return new RunningJob(cluster, client, directory.resolve("savepoints"));
  }

  /** Stops with a savepoint, without draining. */
  String stop() throws Exception {
    return client
        .stopWithSavepoint(false, savepoints.toUri().toString(), SavepointFormatType.CANONICAL)
        .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  void cancel() throws Exception {
    if (!status().isGloballyTerminalState()) {
      client.cancel().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }

  JobStatus status() throws Exception {
    return client.getJobStatus().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Triggers a checkpoint and waits until it completes. */
  void awaitCheckpoint() throws Exception {
    cluster.triggerCheckpoint(client.getJobID()).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns the job's last failure, if any. */
  Optional<Failure> failure() throws Exception {
    ErrorInfo info =
        cluster
            .getExecutionGraph(client.getJobID())
            .get(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .getFailureInfo();
    return Optional.ofNullable(info)
        .map(error -> new Failure(error.getTimestamp(), error.getExceptionAsString()));
  }

  /**
   * One failure.
   *
   * @param time epoch millis
   * @param trace the exception with its causes
   */
  record Failure(long time, String trace) {}
}
