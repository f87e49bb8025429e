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
 * Finds a block that ClickHouse keeps rejecting, and blocks that an operator has skipped. Flink
 * calls such a job RUNNING while a sink retries, and between two restarts.
 */
final class SinkProbe {

  private static final String RETRYING = "retryingBlock";
  private static final String SKIPPED = "skippedBlocks";
  private static final String INEXACT_VIEWS = "inexactViews";
  private static final String NOT_WRITTEN = "BlockNotWrittenException: ";

  private static final String INEXACT_VIEW =
      "a materialized view may count rows twice or miss them: %s. See sink-clickhouse/docs/materialized-views.md, or replace the view with a derived table (docs/read/typed-tables.md#derived-tables)";

  /** A sink that retries holds up checkpoints. A shorter delay is harmless. */
  private static final Duration MAX_CHECKPOINT_AGE = Duration.ofSeconds(5);

  /** After a restart, checkpoints may complete before the job reaches the rejected rows again. */
  private static final Duration RECENT_FAILURE = Duration.ofSeconds(10);

  /**
   * A block that a sink cannot write, and the resource id of its TaskManager, which may be empty.
   */
  private record Block(String description, String taskManager) {}

  private final FlinkClient flink;

  SinkProbe(FlinkClient flink) {
    this.flink = flink;
  }

  /** Adds the sinks' state. The status must already have the health of ClickHouse and the job. */
  void readInto(Status status) {
    Optional<List<SubtaskMetric>> metrics =
        flink.sinkMetrics(Set.of(RETRYING, SKIPPED, INEXACT_VIEWS)).value();
    metrics.ifPresent(values -> readSkipped(values, status));
    metrics.orElse(List.of()).stream()
        .filter(metric -> metric.name().equals(INEXACT_VIEWS))
        .flatMap(metric -> metric.value().lines())
        .forEach(view -> status.viewWarnings.add(INEXACT_VIEW.formatted(view)));
    if (status.clickHouseLostFiles) {
      // Replaces the sink's error, which offers to skip the block.
      status.set(Component.JOB, Health.notReady("ClickHouse must be recovered first"));
      return;
    }
    Health clickHouse = status.components().get(Component.CLICKHOUSE);
    if (!clickHouse.responds()) {
      return; // no block can be written, and the status already says why
    }
    Instant checkpoint =
        flink
            .latestCheckpoint()
            .value()
            .map(FlinkClient.CompletedCheckpoint::completedAt)
            .orElse(Instant.EPOCH);
    Optional<Block> block =
        retriedBlock(metrics.orElse(List.of()), checkpoint).or(() -> failedBlock(checkpoint));
    status.set(Figure.JOB_BLOCKED, block.isPresent());
    block.ifPresent(
        found -> {
          status.jobState = "BLOCKED";
          status.blockedTaskManager = found.taskManager();
          status.set(Component.JOB, Health.notReady(found.description()));
        });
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

  /** Counts the skipped blocks. All subtasks of a sink count the files of the same directory. */
  private static void readSkipped(List<SubtaskMetric> metrics, Status status) {
    Map<String, Long> bySink = new HashMap<>();
    metrics.stream()
        .filter(metric -> metric.name().equals(SKIPPED))
        .forEach(metric -> bySink.merge(metric.group(), Long.valueOf(metric.value()), Math::max));
    long skipped = bySink.values().stream().mapToLong(count -> Math.max(0, count)).sum();
    if (skipped > 0) {
      status.warnings.add(Completeness.skippedBlocks(skipped));
    }
    if (bySink.containsValue(-1L)) {
      status.warnings.add("the job cannot list the skipped blocks in its rejectedBlocksDirectory");
    }
    if (!bySink.isEmpty()) {
      status.set(Figure.SKIPPED_BLOCKS, skipped);
    }
  }
}
