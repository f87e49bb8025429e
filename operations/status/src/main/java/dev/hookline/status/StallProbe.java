package dev.hookline.status;

import dev.hookline.clients.flink.FlinkClient;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds a job that Flink calls RUNNING although it completes no checkpoint, and so writes no row.
 * That happens when two TaskManagers cannot reach each other, for example.
 */
final class StallProbe {

  /** Checkpoints are seconds apart. */
  static final double MAX_CHECKPOINT_AGE_SECONDS = 60;

  private StallProbe() {}

  /**
   * Marks a stalled job as not ready. The status must already have the job's health and figures.
   *
   * @param tasks called only for a stalled job
   */
  static void check(Status status, Supplier<List<FlinkClient.Subtask>> tasks) {
    // A new JobManager knows no checkpoint until it has completed one.
    Figure age =
        status.figures().containsKey(Figure.CHECKPOINT_AGE_SECONDS)
            ? Figure.CHECKPOINT_AGE_SECONDS
            : Figure.RUNNING_SECONDS;
    if (!status.isUp(Component.JOB)
        || status.figures().getOrDefault(age, 0.0) < MAX_CHECKPOINT_AGE_SECONDS) {
      return;
    }
    String taskManagers =
        tasks.get().stream()
            .map(FlinkClient.Subtask::taskManager)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    status.set(
        Component.JOB,
        Health.notReady(
            ("it runs, but has completed no checkpoint for %s, so it writes no rows. Check that its"
                    + " TaskManagers (%s) reach each other, ClickHouse and the checkpoint storage")
                .formatted(status.text(age), taskManagers)));
  }
}
