package dev.hookline.status;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkClient.SubtaskMetric;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds blocks (batches of rows) that ClickHouse keeps rejecting, and blocks that an operator has
 * skipped. The job's state does not reveal a rejected block, because Flink reports RUNNING while a
 * sink retries and between restarts.
 */
final class SinkProbe {

  private static final String RETRYING = "retryingBlock";
  private static final String SKIPPED = "skippedBlocks";
  private static final String INEXACT_VIEWS = "inexactViews";
  private static final String NOT_WRITTEN = "BlockNotWrittenException: ";

  private static final String INEXACT_VIEW =
      "a materialized view may count rows twice or miss them: %s. See sink-clickhouse/docs/materialized-views.md, or replace the view with a derived table (docs/read/derived-tables.md)";

  /**
   * A sink that is retrying an insert counts as blocked once the last checkpoint is this old.
   * Retries hold up checkpoints, so a newer checkpoint means that they have only just begun.
   */
  private static final Duration MAX_CHECKPOINT_AGE = Duration.ofSeconds(5);

  /**
   * How long the job still counts as blocked after a failed insert, even if a checkpoint has
   * completed since. A checkpoint does not prove that the problem is gone, because the restarted
   * job may complete one before it reaches the rejected rows again.
   */
  private static final Duration RECENT_FAILURE = Duration.ofSeconds(10);

  /** A block that a sink cannot write, and the resource id of the sink's TaskManager (or empty). */
  private record Block(String description, String taskManager) {}

  private final FlinkClient flink;

  SinkProbe(FlinkClient flink) {
    this.flink = flink;
  }

  /**
   * Reports whether a sink is stuck on an insert, how many blocks were skipped, and which
   * materialized views may count wrongly. {@code status} must already contain the results of {@link
   * ClickHouseProbe}.
   */
  void read(Status status) {
    List<SubtaskMetric> metrics =
        flink.sinkMetrics(Set.of(RETRYING, SKIPPED, INEXACT_VIEWS)).value().orElse(List.of());
    countSkipped(metrics, status);
    metrics.stream()
        .filter(metric -> metric.name().equals(INEXACT_VIEWS))
        .flatMap(metric -> metric.value().lines())
        .forEach(view -> status.viewWarnings.add(INEXACT_VIEW.formatted(view)));
    if (status.hasLostFiles) {
      // Override the sink's error, which would suggest skipping the block.
      status.set(Component.JOB, Health.notReady("ClickHouse must be recovered first"));
      return;
    }
    if (!status.responds(Component.CLICKHOUSE)) {
      return; // no block can be written, and the status already says why
    }
    Instant checkpoint =
        flink
            .latestCheckpoint()
            .value()
            .map(FlinkClient.CompletedCheckpoint::completedAt)
            .orElse(Instant.EPOCH);
    Optional<Block> block = retriedBlock(metrics, checkpoint).or(() -> failedBlock(checkpoint));
    status.set(Figure.JOB_BLOCKED, block.isPresent());
    if (block.isPresent()) {
      status.jobState = "BLOCKED";
      status.blockedTaskManager = block.get().taskManager();
      status.set(Component.JOB, Health.notReady(block.get().description()));
    }
  }

  private Optional<Block> retriedBlock(List<SubtaskMetric> metrics, Instant checkpoint) {
    if (checkpoint.plus(MAX_CHECKPOINT_AGE).isAfter(Instant.now())) {
      return Optional.empty();
    }
    return metrics.stream()
        .filter(metric -> metric.name().equals(RETRYING) && !metric.value().isEmpty())
        .findFirst()
        .map(metric -> new Block(metric.value(), flink.taskManagerOf(metric).value().orElse("")));
  }

  private Optional<Block> failedBlock(Instant checkpoint) {
    return flink
        .latestFailure()
        .value()
        .filter(
            failure ->
                failure.at().isAfter(checkpoint)
                    || failure.at().plus(RECENT_FAILURE).isAfter(Instant.now()))
        .filter(failure -> failure.cause().contains(NOT_WRITTEN))
        .map(failure -> new Block(failure.cause().split(NOT_WRITTEN, 2)[1], failure.taskManager()));
  }

  /**
   * Reports how many blocks were skipped. For each sink it takes the maximum over the subtasks
   * rather than the sum, because they all count the files in the sink's {@code
   * rejectedBlocksDirectory}.
   */
  private static void countSkipped(List<SubtaskMetric> metrics, Status status) {
    Map<String, Long> bySink = new HashMap<>();
    metrics.stream()
        .filter(metric -> metric.name().equals(SKIPPED))
        .forEach(metric -> bySink.merge(metric.group(), Long.valueOf(metric.value()), Math::max));
    long skipped = bySink.values().stream().mapToLong(count -> Math.max(0, count)).sum();
    if (skipped > 0) {
      status.warn(Completeness.skippedBlocks(skipped));
    }
    if (bySink.containsValue(-1L)) {
      status.warn("the job cannot list the skipped blocks in its rejectedBlocksDirectory");
    }
    if (!bySink.isEmpty()) {
      status.set(Figure.SKIPPED_BLOCKS, skipped);
    }
  }
}
