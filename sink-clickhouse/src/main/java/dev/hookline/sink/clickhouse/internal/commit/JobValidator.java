package dev.hookline.sink.clickhouse.internal.commit;

import java.util.List;
import java.util.stream.Stream;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.ExecutionOptions;
import org.apache.flink.core.execution.CheckpointingMode;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.operators.InputFormatOperatorFactory;
import org.apache.flink.streaming.api.transformations.LegacySourceTransformation;
import org.apache.flink.streaming.api.transformations.WithBoundedness;

/** Validates that a job can commit blocks exactly once. */
public final class JobValidator {
  private JobValidator() {}

  /**
   * Throws an {@link IllegalStateException} if the job would never commit, or could commit a row
   * twice.
   */
  public static void validate(DataStream<?> blocks, boolean hasDirectory) {
    StreamExecutionEnvironment env = blocks.getExecutionEnvironment();
    if (hasCheckpoints(env)) {
      if (env.getCheckpointConfig().getCheckpointingConsistencyMode()
          != CheckpointingMode.EXACTLY_ONCE) {
        throw new IllegalStateException(
            "execution.checkpointing.mode is AT_LEAST_ONCE, so a restore could write rows twice:"
                + " set it to EXACTLY_ONCE, or use the sink's delivery mode AT_LEAST_ONCE");
      }
      if (!env.getConfiguration().get(CheckpointingOptions.ENABLE_CHECKPOINTS_AFTER_TASKS_FINISH)) {
        throw new IllegalStateException(
            "execution.checkpointing.checkpoints-after-tasks-finish is false, so the last rows of a stream would be lost: set it to true");
      }
    } else if (!unboundedSources(List.of(blocks.getTransformation()))
        .allMatch(JobValidator::isInputFormat)) {
      throw new IllegalStateException(
          "the stream is unbounded and the job has no checkpoints, so the sink would never write:"
              + " set execution.checkpointing.interval");
    } else if (!hasDirectory) {
      throw new IllegalStateException(
          "the job takes no checkpoints (batch mode never does) and the sink has no directory to"
              + " record its commit, so a JobManager failover could write rows twice: set"
              + " execution.checkpointing.dir or blocksDirectory (sink.blocks-directory in SQL) to"
              + " a directory that all TaskManagers share, or use the delivery mode AT_LEAST_ONCE");
    }
  }

  /** Whether the job takes checkpoints. Batch mode ignores the checkpoint interval. */
  static boolean hasCheckpoints(StreamExecutionEnvironment env) {
    boolean batch =
        switch (env.getConfiguration().get(ExecutionOptions.RUNTIME_MODE)) {
          case BATCH -> true;
          case STREAMING -> false;
          case AUTOMATIC -> unboundedSources(env.getTransformations()).findAny().isEmpty();
        };
    return !batch && env.getCheckpointConfig().isCheckpointingEnabled();
  }

  /**
   * Whether the source wraps an InputFormat, as SQL's VALUES does. Flink reports such a source as
   * unbounded, although it ends.
   */
  private static boolean isInputFormat(Transformation<?> source) {
    return source instanceof LegacySourceTransformation<?> legacy
        && legacy.getOperatorFactory() instanceof InputFormatOperatorFactory;
  }

  private static Stream<Transformation<?>> unboundedSources(List<Transformation<?>> outputs) {
    return outputs.stream()
        .flatMap(output -> output.getTransitivePredecessors().stream())
        .filter(
            step ->
                step instanceof WithBoundedness source
                    && source.getBoundedness() != Boundedness.BOUNDED);
  }
}
