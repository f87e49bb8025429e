package dev.hookline.status;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.config.Urls;
import dev.hookline.status.Observation.ComponentHealth;
import dev.hookline.status.Observation.JobState;
import dev.hookline.status.Observation.Measurement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the health of Flink and of the job, and the age of the job's last checkpoint. */
final class JobProbe {

  /**
   * If the last checkpoint is at least this old, the job is reported as not writing rows.
   * Checkpoints are normally seconds apart.
   */
  static final double MAX_CHECKPOINT_AGE_SECONDS = 60;

  private JobProbe() {}

  /**
   * Reads the health of Flink and of the job. If {@code withMetrics} is set, it also reads the
   * Kafka lag and the number of dropped duplicates from the job's metrics.
   */
  static List<Observation> read(FlinkClient client, Urls flink, boolean withMetrics) {
    List<Observation> found = new ArrayList<>();
    Health health = Health.ofHttp(client.respondingUrl(), "/overview");
    found.add(new ComponentHealth(Component.FLINK, health));
    if (!health.isUp()) {
      String problem =
          "Flink at "
              + flink
              + " does not report it. If the JobManager's log says that it cannot read its"
              + " checkpoint, run 'hookline recover'";
      found.add(new ComponentHealth(Component.JOB, new Health(health.state(), problem)));
      return found;
    }
    client.job().value().ifPresent(job -> found.add(new JobState(job.state(), "")));
    FlinkResult<FlinkClient.Job> running = client.runningJob();
    Health job = running.value().isPresent() ? Health.UP : Health.notReady(running.reason());
    found.add(new ComponentHealth(Component.JOB, job));
    client
        .latestCheckpoint()
        .value()
        .map(checkpoint -> Duration.between(checkpoint.completedAt(), Instant.now()))
        .ifPresent(age -> found.add(new Measurement(Figure.CHECKPOINT_AGE_SECONDS, age)));
    Optional<Duration> uptime = client.sourceUptime().value();
    uptime.ifPresent(time -> found.add(new Measurement(Figure.RUNNING_SECONDS, time)));
    found.addAll(checkStall(new Status(found), () -> client.tasks().value().orElse(List.of())));
    if (withMetrics) {
      Optional<Long> pending = client.sumOfMetric("pendingRecords").value();
      pending.ifPresent(count -> found.add(new Measurement(Figure.LAG_RECORDS, count)));
      Optional<Long> dropped = client.sumOfMetric("dedup_dropped_total").value();
      dropped.ifPresent(count -> found.add(new Measurement(Figure.DUPLICATES_IN_JOB, count)));
    }
    return found;
  }

  /**
   * Reports the job as not ready if it is RUNNING but has not completed a checkpoint for a minute,
   * because rows are inserted only after a checkpoint. That happens when two TaskManagers cannot
   * reach each other, for example.
   */
  static List<Observation> checkStall(Status status, Supplier<List<FlinkClient.Subtask>> tasks) {
    // A new JobManager knows no checkpoint until it has completed one.
    Figure age =
        status.figures().containsKey(Figure.CHECKPOINT_AGE_SECONDS)
            ? Figure.CHECKPOINT_AGE_SECONDS
            : Figure.RUNNING_SECONDS;
    if (!status.isUp(Component.JOB)
        || status.figures().getOrDefault(age, 0.0) < MAX_CHECKPOINT_AGE_SECONDS) {
      return List.of();
    }
    String taskManagers =
        tasks.get().stream()
            .map(FlinkClient.Subtask::taskManager)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    String problem =
        ("it runs, but has completed no checkpoint for %s, so it writes no rows. Check that its"
                + " TaskManagers (%s) reach each other, ClickHouse and the checkpoint storage")
            .formatted(status.text(age), taskManagers);
    return List.of(new ComponentHealth(Component.JOB, Health.notReady(problem)));
  }
}
