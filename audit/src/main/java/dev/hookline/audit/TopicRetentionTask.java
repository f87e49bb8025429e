package dev.hookline.audit;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.KafkaErrors;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.RecordDeleter;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.Topics;
import dev.hookline.status.AuditProbe;
import dev.hookline.status.RecoveryState;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;

/**
 * Deletes the Kafka records that are older than the retention, and that an audit has found in
 * ClickHouse. The topic deletes nothing by itself, so an event stays until it is stored.
 *
 * <p>The audited offsets are read from the database that has the rows, so they go back when it is
 * restored. While anything suggests that Kafka's records are needed for a repair, none is deleted.
 * The task has no state, so it can run in several workers.
 */
public final class TopicRetentionTask implements PeriodicTask {
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  /** Rows can vanish while no audit runs, for example when ClickHouse starts after a long stop. */
  private static final Duration MAX_AUDIT_AGE = Duration.ofMinutes(20);

  /** The status reports an outage of Kafka or ClickHouse anyway. */
  private static final int MAX_SILENT_FAILURES = 5;

  private static final String OVERDUE =
      "Kafka keeps records beyond their retention of %s, until they are stored and an audit has passed; this takes disk space, and delays the expiry of personal data";

  private final KafkaConfig kafka;
  private final ClickHouseClient clickHouse;
  private final InstantSource clock;
  private int failures;
  private String warning = "";

  /** Creates the task. The client need not be allowed to write. */
  public TopicRetentionTask(KafkaConfig kafka, ClickHouseClient clickHouse, InstantSource clock) {
    this.kafka = kafka;
    this.clickHouse = clickHouse;
    this.clock = clock;
  }

  @Override
  public void runOnce() {
    try (WebhookLog log = WebhookLog.failingFast(kafka)) {
      Optional<Duration> retention = log.settings().workerRetention();
      warning = retention.isEmpty() ? "" : delete(log, retention.get());
      failures = 0;
    } catch (HooklineException | KafkaException e) {
      if (++failures > MAX_SILENT_FAILURES || KafkaErrors.isRefusal(e)) {
        warning = "cannot delete expired records, so Kafka's disk fills up: " + e.getMessage();
      }
    }
  }

  /** Returns a warning if records are still needed a day after they have expired. */
  private String delete(WebhookLog log, Duration retention) {
    Instant expiry = clock.instant().minus(retention);
    OffsetRanges all = log.unconfirmed();
    OffsetRanges young = log.since(expiry);
    if (!young.topicId().equals(all.topicId())) {
      return "";
    }
    Map<Integer, Long> stored = young.size() < all.size() ? storedEnds(log, all) : Map.of();
    Map<Integer, Long> ends = new TreeMap<>();
    young
        .ranges()
        .forEach(
            (partition, range) ->
                ends.put(partition, Math.min(range.from(), stored.getOrDefault(partition, 0L))));
    try (RecordDeleter deleter = new RecordDeleter(kafka, log)) {
      deleter.deleteBefore(all, ends);
    }
    Instant overdue = expiry.minusMillis(Topics.SEGMENT_MS);
    boolean isOverdue =
        log.firstTimes().entrySet().stream()
            .anyMatch(
                first -> first.getValue().isBefore(overdue) && isHeld(first.getKey(), young, ends));
    return isOverdue ? OVERDUE.formatted(Numbers.duration((double) retention.toSeconds())) : "";
  }

  private static boolean isHeld(int partition, OffsetRanges young, Map<Integer, Long> deleted) {
    return deleted.containsKey(partition)
        && deleted.get(partition) < young.ranges().get(partition).from();
  }

  /**
   * Returns the offsets before which ClickHouse is known to have every record; none if in doubt.
   */
  private Map<Integer, Long> storedEnds(WebhookLog log, OffsetRanges all) {
    if (RecoveryState.read(clickHouse) != RecoveryState.RECOVERED
        || !AuditProbe.hasFoundRecordsWithin(clickHouse, MAX_AUDIT_AGE)) {
      return Map.of();
    }
    AuditedOffsets audited = AuditedOffsets.read(clickHouse);
    // A job that was started from an older state reads audited records again.
    Map<Integer, Long> ends = new TreeMap<>(log.committed());
    ends.replaceAll((partition, committed) -> Math.min(committed, audited.end(all, partition)));
    return ends;
  }

  @Override
  public String warning() {
    return warning;
  }
}
