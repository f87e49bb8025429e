package dev.hookline.worker;

import dev.hookline.application.AuditCheck;
import dev.hookline.audit.AuditReport;
import dev.hookline.audit.ContinuousAudit;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.progress.Connections;
import dev.hookline.status.RebuildRequest;
import dev.hookline.tables.TableProgress;
import dev.hookline.task.PeriodicTask;
import dev.hookline.watermark.JobTracker;
import dev.hookline.watermark.SharedFeed;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ContinuousAudit}. An outage of Kafka, the job or ClickHouse does not fail the
 * task, because the status reports that already. After 5 minutes the outage becomes a warning.
 */
final class AuditTask implements PeriodicTask {

  /** The interval between two checks whether an audit is due. */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(AuditTask.class);
  private static final Duration MAX_SILENT_OUTAGE = Duration.ofMinutes(5);

  private final WorkerConfig config;
  private final JobTracker job;
  private final SharedFeed feed;
  private final Optional<AuditCheck> check;
  private final Supplier<List<TableProgress>> tables;
  private volatile @Nullable ContinuousAudit audit;
  private long lastSuccessNanos = System.nanoTime();
  private volatile String error = "";

  AuditTask(
      WorkerConfig config,
      JobTracker job,
      SharedFeed feed,
      Optional<AuditCheck> check,
      Supplier<List<TableProgress>> tables) {
    this.config = config;
    this.job = job;
    this.feed = feed;
    this.check = check;
    this.tables = tables;
  }

  @Override
  public void runOnce() throws InterruptedException {
    try {
      ContinuousAudit opened = Objects.requireNonNullElseGet(audit, this::open);
      audit = opened;
      // Until an upgrade has rebuilt the objects, they differ from what the payloads give.
      if (!opened.mayBeDue() || RebuildRequest.read(config.requireWriter()).isOpen()) {
        return;
      }
      feed.wake(); // The audit waits for the other tasks.
      Optional<AuditReport> report;
      do {
        report = opened.poll();
        report.filter(last -> !last.passed()).ifPresent(AuditTask::logFailure);
        lastSuccessNanos = System.nanoTime();
        error = "";
      } while (report.filter(AuditReport::passed).isPresent() && opened.hasBacklog());
    } catch (HooklineException | KafkaException e) {
      if (error.isEmpty()) {
        LOG.info("cannot audit now: {}", e.getMessage());
      }
      error = "cannot audit: " + e.getMessage();
    }
  }

  /** Returns the number of Kafka records that are not audited yet, if it is known. Thread-safe. */
  OptionalLong lag() {
    ContinuousAudit opened = audit;
    return opened == null || !error.isEmpty() ? OptionalLong.empty() : opened.lag();
  }

  /** Returns the interval of the audits; empty if the task is off or cannot audit. Thread-safe. */
  Optional<Duration> interval() {
    return Optional.of(config.audit().interval())
        .filter(unused -> audit != null && error.isEmpty());
  }

  private ContinuousAudit open() {
    Connections connections =
        new Connections(config.kafka(), new FlinkClient(config.flink()), config.requireWriter());
    return new ContinuousAudit(connections, job, check, tables, config.audit().interval());
  }

  private static void logFailure(AuditReport report) {
    LOG.error("audit failed: {}", report.toJson());
  }

  @Override
  public String warning() {
    return System.nanoTime() - lastSuccessNanos > MAX_SILENT_OUTAGE.toNanos() ? error : "";
  }

  @Override
  public void close() {
    Optional.ofNullable(audit).ifPresent(ContinuousAudit::close);
    audit = null;
  }
}
