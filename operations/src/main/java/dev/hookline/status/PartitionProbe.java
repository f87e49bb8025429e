package dev.hookline.status;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.status.Observation.Concern;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Warning;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds stalled Kafka partitions. A partition is stalled if it has unread records and its committed
 * offset does not advance, although the job completes checkpoints. A job that is merely catching up
 * is not reported, because its offsets advance however far behind it is.
 */
public final class PartitionProbe {

  /**
   * How long a partition's unread records may wait, without its offset advancing, before it counts
   * as stalled. No stall is reported for this long after the job starts.
   */
  public static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration WATCH_TIME = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final String STALLED =
      "Accepted events wait in the Kafka partitions [%s], where the running job makes no progress. Check that its TaskManagers reach every broker, and then restart them; see docs/operate/troubleshooting.md#a-partition-is-stalled.";

  private PartitionProbe() {}

  /**
   * Asks the worker for the stalled partitions, because the worker monitors the offsets
   * continuously.
   */
  static List<Observation> askWorker(URI worker, Status status) {
    return Health.body(worker, "/stalled-partitions")
        .map(numbers -> report(shouldProgress(status) ? numbers.lines().toList() : List.of()))
        .orElse(List.of());
  }

  /**
   * Finds stalled partitions by watching the committed offsets briefly, for installations without a
   * worker. It does so only if the job's lag has reached {@link #STALL_TIMEOUT}.
   */
  static List<Observation> watch(KafkaConfig kafka, FlinkClient flink, Status status) {
    double lag = status.figures().getOrDefault(Figure.LAG_SECONDS, 0.0);
    if (lag < STALL_TIMEOUT.toSeconds() || !shouldProgress(status)) {
      return List.of();
    }
    try (WebhookLog log = WebhookLog.failingFast(kafka)) {
      return report(stalledDuring(WATCH_TIME, log, () -> flink.latestCheckpoint().value()));
    } catch (HooklineException e) {
      return List.of(
          new Warning("it is unknown whether a partition is stalled: " + e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /**
   * Watches the committed offsets for up to {@code time}, and returns the partitions that have
   * unread records but did not advance. The result is empty if no new checkpoint completes
   * meanwhile, because offsets are committed only after a checkpoint.
   */
  static List<String> stalledDuring(
      Duration time, WebhookLog log, Supplier<Optional<?>> latestCheckpoint)
      throws InterruptedException {
    Map<Integer, Long> before = log.committed();
    List<Integer> waiting = new ArrayList<>(log.unconfirmed().unreadPartitions(before));
    Set<Object> checkpoints = new HashSet<>();
    for (long poll = 0; poll < time.dividedBy(POLL_INTERVAL) && !waiting.isEmpty(); poll++) {
      latestCheckpoint.get().ifPresent(checkpoints::add);
      Thread.sleep(POLL_INTERVAL.toMillis()); // the commit follows its checkpoint
      Map<Integer, Long> now = log.committed();
      waiting.removeIf(partition -> !Objects.equals(now.get(partition), before.get(partition)));
    }
    return checkpoints.size() > 1 ? waiting.stream().map(Object::toString).toList() : List.of();
  }

  /**
   * Returns whether the job can be expected to advance its offsets: ClickHouse and the job are up,
   * and the job has run for at least {@link #STALL_TIMEOUT}.
   */
  private static boolean shouldProgress(Status status) {
    double uptime = status.figures().getOrDefault(Figure.RUNNING_SECONDS, Double.MAX_VALUE);
    return status.isUp(Component.JOB)
        && status.isUp(Component.CLICKHOUSE)
        && uptime >= STALL_TIMEOUT.toSeconds();
  }

  private static List<Observation> report(List<String> partitions) {
    Observation count = new Measurement(Figure.STALLED_PARTITIONS, partitions.size());
    String reason = STALLED.formatted(String.join(", ", partitions));
    return partitions.isEmpty()
        ? List.of(count)
        : List.of(count, new Concern(Completeness.bad("A partition is stalled", reason)));
  }
}
