package dev.hookline.chaos.run;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkClient.CompletedCheckpoint;
import dev.hookline.config.Periodic;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Records all completed checkpoints, across restarts of the job and of the JobManager. */
final class CheckpointMonitor implements AutoCloseable {

  /**
   * The polling interval, which is shorter than the checkpoint interval so that no checkpoint is
   * missed.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private final ConcurrentSkipListSet<CompletedCheckpoint> seen =
      new ConcurrentSkipListSet<>(Comparator.comparing(CompletedCheckpoint::triggeredAt));

  CheckpointMonitor(FlinkClient flink) {
    Periodic.schedule(
        poller, POLL_INTERVAL, () -> flink.latestCheckpoint().value().ifPresent(seen::add));
  }

  /**
   * Returns the time from {@code start} until Flink completed a checkpoint that was triggered after
   * {@code start}, or empty if there is none yet.
   */
  Optional<Duration> recoveryTime(Instant start) {
    return seen.stream()
        .filter(checkpoint -> checkpoint.triggeredAt().isAfter(start))
        .map(checkpoint -> Duration.between(start, checkpoint.completedAt()))
        .min(Comparator.naturalOrder());
  }

  String describeLatest() {
    return seen.isEmpty() ? "no checkpoint" : "one that began at " + seen.last().triggeredAt();
  }

  Optional<Long> latestStateBytes() {
    return seen.isEmpty() ? Optional.empty() : Optional.of(seen.last().stateBytes());
  }

  @Override
  public void close() {
    poller.shutdownNow();
  }
}
