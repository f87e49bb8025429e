package dev.hookline.worker.rule;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.FactProgress;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.outbox.Outbox;
import dev.hookline.worker.WorkerConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Finds a recent time up to which every accepted event is in the views. It follows a marker through
 * the pipeline: the outbox holds no event, the job has caught up with Kafka, and the facts include
 * what it wrote. Not thread-safe.
 */
final class CompleteUntil implements AutoCloseable {

  /** An older marker is stale, and is replaced. */
  private static final Duration MAX_MARKER_AGE = Duration.ofMinutes(3);

  private final WorkerConfig config;
  private final Outbox outbox;
  private final FactProgress facts;
  private @Nullable WebhookLog log;
  private @Nullable Marker marker;
  private String waitingFor = "the first check";

  private static final class Marker {
    final Instant at = Instant.now();
    @Nullable CatchUp catchUp;
    @Nullable Instant writtenAt;
  }

  CompleteUntil(WorkerConfig config, Outbox outbox, ClickHouseClient clickHouse) {
    this.config = config;
    this.outbox = outbox;
    this.facts = new FactProgress(clickHouse);
  }

  /** Advances the marker. Once it has passed every step, returns its time and starts a new one. */
  Optional<Instant> poll() {
    if (marker == null || marker.at.plus(MAX_MARKER_AGE).isBefore(Instant.now())) {
      marker = new Marker();
    }
    if (!(isInKafka() && isWritten() && isInFacts())) {
      return Optional.empty();
    }
    Instant complete = marker.at;
    marker = null;
    return Optional.of(complete);
  }

  /** Names the step that the marker has not passed. */
  String waitingFor() {
    return waitingFor;
  }

  private boolean isInKafka() {
    waitingFor = "events in the outbox to reach Kafka";
    if (marker.catchUp == null && !outbox.hasEvents()) {
      try {
        log = log == null ? new WebhookLog(config.kafka()) : log;
        JobProgress job = JobProgress.of(log, new FlinkClient(config.flink()));
        marker.catchUp = new CatchUp(job, log.now(), Sleeper.SYSTEM);
      } catch (HooklineException | KafkaException e) {
        waitingFor = "Kafka: " + e.getMessage();
      }
    }
    return marker.catchUp != null;
  }

  private boolean isWritten() {
    boolean written = marker.catchUp.poll();
    waitingFor = marker.catchUp.waitingFor();
    marker.writtenAt = written ? marker.writtenAt : null;
    return written;
  }

  private boolean isInFacts() {
    waitingFor = "the worker to update the facts";
    FactProgress.Reading reading = facts.read();
    if (marker.writtenAt == null) {
      marker.writtenAt = reading.now();
    }
    return reading.includes(marker.writtenAt);
  }

  @Override
  public void close() {
    if (log != null) {
      log.close();
    }
  }
}
