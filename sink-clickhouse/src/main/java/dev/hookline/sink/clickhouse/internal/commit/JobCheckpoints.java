package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.internal.files.RerunGuard;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;
import org.apache.flink.api.connector.sink2.InitContext;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.core.fs.Path;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * The job's checkpoint settings. They are read while Flink builds the job graph, because a writer's
 * context does not provide them.
 *
 * @param interval zero if the job takes no checkpoints
 * @param directory empty if it is not set
 * @param submittedAtMillis when the job graph was built
 */
public record JobCheckpoints(Duration interval, String directory, long submittedAtMillis)
    implements Serializable {

  /**
   * The fallback for a sink that runs without its pre-commit topology, which reads the settings.
   */
  public static final JobCheckpoints UNKNOWN = new JobCheckpoints(Duration.ofMinutes(1), "", 0);

  /** Reads the settings of a job. */
  public static JobCheckpoints of(StreamExecutionEnvironment env) {
    long millis = JobValidator.hasCheckpoints(env) ? env.getCheckpointInterval() : 0;
    return new JobCheckpoints(
        Duration.ofMillis(millis),
        env.getConfiguration().getOptional(CheckpointingOptions.CHECKPOINTS_DIRECTORY).orElse(""),
        System.currentTimeMillis());
  }

  /**
   * Returns the guard for a writer or committer; empty if the job takes checkpoints. {@link
   * JobValidator} has ensured that any other job has a directory.
   */
  public Optional<RerunGuard> rerunGuard(
      SinkSettings sink, InitContext context, MetricGroup operator) {
    return interval.isZero()
        ? Optional.of(
            new RerunGuard(
                blockFiles(sink).orElseThrow(),
                sink.target(),
                submittedAtMillis,
                context,
                operator))
        : Optional.empty();
  }

  /** Returns the directory for a sink's block files; empty if neither sink nor job has one. */
  public Optional<Path> blockFiles(SinkSettings sink) {
    if (sink.blocksDirectory().isEmpty() && directory.isEmpty()) {
      return Optional.empty();
    }
    Path parent =
        sink.blocksDirectory().isEmpty()
            ? new Path(directory, "clickhouse-blocks")
            : new Path(sink.blocksDirectory());
    return Optional.of(new Path(parent, sink.target().toString()));
  }
}
