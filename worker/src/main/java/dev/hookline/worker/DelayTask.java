package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.EndMarkers;
import dev.hookline.status.DelayProbe;
import dev.hookline.status.PartitionProbe;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Tells the status when accepted events wait for too long, however few they are. It keeps the last
 * time before which the job is known to have committed every accepted event. That time gets old if
 * a partition stalls, if Kafka does not confirm its ends, and also if this task hangs. It also
 * names the stalled partitions, for {@link PartitionProbe}.
 */
final class DelayTask implements PeriodicTask {
  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Confirmed ends cost a connection to each broker. */
  private static final Duration MARKER_INTERVAL = Duration.ofSeconds(10);

  private static final String NO_ANSWER = "Kafka has not answered the worker yet.";

  /** A partition with unread records, and the job's committed offset in it. */
  private record Backlog(int partition, long offset) {}

  private final KafkaConfig kafka;
  private final BooleanSupplier outboxMayHaveEvents;
  private final LongSupplier nanoTime;
  private final EndMarkers<Long> markers = new EndMarkers<>();
  private @Nullable WebhookLog log;
  private long nextMarkerNanos;
  private volatile Optional<Long> caughtUpNanos = Optional.empty();
  private volatile String cause = NO_ANSWER;
  private final Map<Backlog, Long> firstSeenNanos = new HashMap<>();
  private volatile String stalled = "";

  DelayTask(KafkaConfig kafka, BooleanSupplier outboxMayHaveEvents, LongSupplier nanoTime) {
    this.kafka = kafka;
    this.outboxMayHaveEvents = outboxMayHaveEvents;
    this.nanoTime = nanoTime;
    this.nextMarkerNanos = nanoTime.getAsLong();
  }

  @Override
  public void runOnce() {
    try {
      log = log == null ? WebhookLog.failingFast(kafka) : log;
      addMarkerIfDue();
      if (markers.oldest().isPresent()) {
        followJob();
      }
    } catch (HooklineException | KafkaException e) {
      cause = "The worker cannot check: " + e.getMessage() + ".";
    }
    stalled = log == null ? "" : findStalled();
  }

  /** Uses no marker, because there is none while the outbox has events or replicas are down. */
  private String findStalled() {
    try {
      long now = nanoTime.getAsLong();
      Map<Integer, Long> committed = log.committed();
      List<Backlog> backlogs =
          log.unconfirmed().unreadPartitions(committed).stream()
              .map(partition -> new Backlog(partition, committed.getOrDefault(partition, -1L)))
              .toList();
      firstSeenNanos.keySet().retainAll(backlogs);
      backlogs.forEach(backlog -> firstSeenNanos.putIfAbsent(backlog, nanoTime.getAsLong()));
      long timeout = PartitionProbe.STALL_TIMEOUT.toNanos();
      return backlogs.stream()
          .filter(backlog -> now - firstSeenNanos.get(backlog) >= timeout)
          .map(backlog -> Integer.toString(backlog.partition()))
          .collect(Collectors.joining("\n"));
    } catch (HooklineException | KafkaException e) {
      return ""; // the delay reports that Kafka does not respond
    }
  }

  /** Returns the numbers of the stalled partitions, one on each line. */
  String stalled() {
    return stalled;
  }

  private void addMarkerIfDue() {
    long now = nanoTime.getAsLong();
    if (now - nextMarkerNanos < 0) {
      return;
    }
    // The outbox comes before the log, because the relay may move an event at any time.
    if (outboxMayHaveEvents.getAsBoolean()) {
      cause = "The outbox has events, or cannot be read.";
      return;
    }
    markers.add(now, log.now());
    nextMarkerNanos = now + MARKER_INTERVAL.toNanos();
  }

  private void followJob() {
    Map<Integer, Long> committed = log.committed();
    markers.removeReachedBy(committed).ifPresent(time -> caughtUpNanos = Optional.of(time));
    cause =
        markers
            .oldest()
            .map(
                ends ->
                    "The job has not read the partitions %s of %s. Check that it reaches their leaders."
                        .formatted(ends.unreadPartitions(committed), kafka.topic()))
            .orElse(NO_ANSWER);
  }

  /** Returns sentences with the cause if events may have waited too long, or an empty string. */
  String delay() {
    Optional<Duration> age =
        caughtUpNanos.map(time -> Duration.ofNanos(nanoTime.getAsLong() - time));
    if (age.isEmpty()) {
      return "The job has not caught up since the worker started. " + cause;
    }
    return age.get().compareTo(DelayProbe.MAX_DELAY) < 0
        ? ""
        : "Accepted events may have waited for %s. %s"
            .formatted(Numbers.duration((double) age.get().toSeconds()), cause);
  }

  @Override
  public void close() {
    if (log != null) {
      log.close();
      log = null;
    }
  }
}
