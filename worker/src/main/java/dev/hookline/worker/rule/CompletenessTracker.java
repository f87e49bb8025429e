package dev.hookline.worker.rule;

import dev.hookline.application.Application;
import dev.hookline.application.ApplicationProgress;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.outbox.Outbox;
import dev.hookline.worker.WorkerConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Finds a recent time up to which every accepted event of an organisation is in the views. It
 * follows a marker through the pipeline: the outbox holds no event, the job has caught up with
 * Kafka, and the application, if there is one, has processed what the job wrote. Not thread-safe.
 */
final class CompletenessTracker implements AutoCloseable {

  /** An older marker is stale, and is dropped. */
  private static final Duration MAX_MARKER_AGE = Duration.ofMinutes(3);

  private final WorkerConfig config;
  private final Outbox outbox;
  private final ClickHouseClient clickHouse;
  private final InstantSource clock;
  private final Application application = Application.load();

  /** The markers that have passed the job, and wait for the application. Newest first. */
  private final Deque<Marker> written = new ArrayDeque<>();

  private final Map<String, Instant> lastComplete = new HashMap<>();
  private @Nullable WebhookLog log;
  private ApplicationProgress progress = ApplicationProgress.NONE;

  /** The marker that has not passed the job yet. */
  private @Nullable Marker marker;

  private String waitingFor = "the first check";

  private final class Marker {
    final Instant at = clock.instant();
    @Nullable CatchUp catchUp;
    @Nullable Instant writtenAt;
    boolean isProcessedAnywhere;

    boolean isStale() {
      Duration age = Duration.between(at, clock.instant());
      return age.isNegative() || age.compareTo(MAX_MARKER_AGE) > 0;
    }
  }

  CompletenessTracker(
      WorkerConfig config, Outbox outbox, ClickHouseClient clickHouse, InstantSource clock) {
    this.clock = clock;
    this.config = config;
    this.outbox = outbox;
    this.clickHouse = clickHouse;
  }

  /** Advances the markers. A new marker starts once the last is complete for any organisation. */
  void poll() {
    // After the clock was set back, no marker would be newer than such a time.
    lastComplete.values().removeIf(time -> time.isAfter(clock.instant()));
    // After a restore the job goes back, and has to write a marker's events again.
    written.removeIf(
        old ->
            isProcessed(old, ApplicationProgress.ALL_ORGANISATIONS)
                || old.isStale()
                || !old.catchUp.poll());
    boolean needsMarker =
        marker == null
            ? written.isEmpty() || written.getFirst().isProcessedAnywhere
            : marker.isStale();
    if (needsMarker) {
      marker = new Marker();
    }
    boolean isNewlyWritten = marker != null && isInKafka() && isWritten();
    if (isNewlyWritten || !written.isEmpty()) {
      progress = application.progress(clickHouse);
    }
    if (isNewlyWritten) {
      marker.writtenAt = progress.readAt();
      written.addFirst(marker);
      marker = null;
    }
  }

  /** Returns the time of an organisation's newest complete marker, once for each marker. */
  Optional<Instant> advance(String org) {
    for (Marker candidate : written) {
      if (candidate.at.isAfter(last(org)) && isProcessed(candidate, org)) {
        candidate.isProcessedAnywhere = true;
        lastComplete.put(org, candidate.at);
        return Optional.of(candidate.at);
      }
    }
    return Optional.empty();
  }

  /** Returns the last time that {@link #advance} has returned; {@link Instant#MIN} if none. */
  Instant last(String org) {
    return lastComplete.getOrDefault(org, Instant.MIN);
  }

  /** Names the step that an organisation's next marker has not passed. */
  String waitingFor(String org) {
    boolean isWritten = !written.isEmpty() && written.getFirst().at.isAfter(last(org));
    return isWritten
        ? progress.of(org).pendingWork(written.getFirst().writtenAt).orElse(waitingFor)
        : waitingFor;
  }

  /** Names what the application has failed to process for an organisation, as of the last poll. */
  Optional<String> failedWork(String org) {
    return progress.of(org).failure().map(ApplicationProgress.Failure::work);
  }

  private boolean isProcessed(Marker candidate, String org) {
    return progress.of(org).pendingWork(candidate.writtenAt).isEmpty();
  }

  private boolean isInKafka() {
    waitingFor = "events in the outbox to reach Kafka";
    if (marker.catchUp == null && !outbox.hasEvents()) {
      try {
        log = log == null ? WebhookLog.failingFast(config.kafka()) : log;
        JobProgress job = JobProgress.of(log, new FlinkClient(config.flink()));
        marker.catchUp = new CatchUp(job, log.now(), Sleeper.SYSTEM);
      } catch (HooklineException | KafkaException e) {
        waitingFor = "Kafka: " + e.getMessage();
      }
    }
    return marker.catchUp != null;
  }

  private boolean isWritten() {
    boolean isWritten = marker.catchUp.poll();
    waitingFor = marker.catchUp.waitingFor();
    return isWritten;
  }

  @Override
  public void close() {
    if (log != null) {
      log.close();
    }
  }
}
