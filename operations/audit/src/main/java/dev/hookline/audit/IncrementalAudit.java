package dev.hookline.audit;

import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.tables.TableComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One audit of {@link ContinuousAudit}. Unlike {@link Audit}, it scans no table: it finds rows by
 * skip indexes and by keys. So its cost depends on the number of new records, not on the size of
 * the tables.
 */
final class IncrementalAudit {

  /**
   * In exact mode FINAL also reads every range that overlaps a selected one, and a small new part
   * overlaps its whole month. Hidden duplicates are looked up by key instead.
   */
  static final Map<String, String> SETTINGS =
      Map.of(
          "use_skip_indexes_if_final", "1",
          "use_skip_indexes_if_final_exact_mode", "0",
          "max_threads", "2");

  private static final Duration JOB_TIMEOUT = Duration.ofSeconds(45);

  /**
   * A check may wait several times for the application. The timeout is no longer, because after a
   * restore it delays the report of lost events.
   */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(45);

  private final Connections connections;
  private final ClickHouseClient clickHouse;
  private final Optional<AuditCheck> check;
  private final Sleeper sleeper;

  /** The ClickHouse client must have {@link #SETTINGS}. */
  IncrementalAudit(Connections connections, Optional<AuditCheck> check, Sleeper sleeper) {
    this.connections = connections;
    this.clickHouse = connections.clickHouse();
    this.check = check;
    this.sleeper = sleeper;
  }

  /**
   * Audits offsets that the job has committed. Without a record it queries nothing.
   *
   * @param rotation see {@link AuditCheck.Request}
   * @throws HooklineException if the job does not settle
   */
  AuditReport run(
      WebhookLog log, OffsetRanges offsets, AuditReport.Coverage coverage, long rotation)
      throws InterruptedException {
    if (offsets.size() == 0) {
      return AuditReport.empty(offsets, coverage).withSkipped(check);
    }
    Optional<AuditCheck.Result> application = settleAndCheck(log, offsets, rotation);
    AuditQueries queries = Audit.nearChangedHours(clickHouse, new AuditQueries(offsets, true));
    // A later record may be counted in an hourly aggregate before its row is inserted.
    Recounts recounts = new Recounts(clickHouse, () -> Audit.hasGrown(log, offsets), step -> {});
    Recounts.Summary hours = recounts.run(queries.aggregateSummary());
    Recounts.Summary view = recounts.run(queries.viewSummary());
    List<ObjectFindings> objects = ObjectComparison.byKeys(clickHouse, offsets);
    // Compare rows last, so that a restore of ClickHouse during the earlier steps is detected.
    AuditComparison.Findings findings;
    List<AuditReport.Example> examples;
    try (AuditComparison comparison = new AuditComparison(offsets)) {
      log.read(offsets, record -> Audit.addRecord(record, comparison), read -> {});
      Audit.addRows(clickHouse, queries, comparison);
      clickHouse.forEach(
          queries.copiesOutsideRange(), EventRow.class, comparison::physicalRowOutsideRange);
      Audit.addEarlierRows(clickHouse, queries, comparison, true);
      findings = comparison.findings();
      examples = new ArrayList<>(comparison.examples());
    }
    examples.addAll(Examples.of(hours, view, objects));
    AuditReport events =
        new AuditReport(
            true,
            Optional.empty(),
            offsets,
            coverage,
            findings,
            hours.counts(),
            view.counts(),
            AuditReport.Objects.of(objects),
            TableComparison.NONE,
            Optional.empty(),
            examples);
    return application.map(result -> events.with(result, List.of())).orElse(events);
  }

  private Optional<AuditCheck.Result> settleAndCheck(
      WebhookLog log, OffsetRanges offsets, long rotation) throws InterruptedException {
    // Fails at once if there is no job to wait for.
    if (connections.flink().checkpoints().value().isEmpty()) {
      throw HooklineException.error("Flink does not report the job's checkpoints");
    }
    Instant startedAt = Audit.now(clickHouse);
    JobWaiter waiter =
        new JobWaiter(
            JobProgress.of(log, connections.flink()),
            () -> "",
            sleeper,
            Audit.FIRING_AND_FLUSH,
            step -> {});
    if (!waiter.await(offsets, JOB_TIMEOUT)) {
      throw HooklineException.error(waiter.reason());
    }
    if (check.isEmpty()) {
      return Optional.empty();
    }
    WaitBudget waits = new WaitBudget(CHECK_TIMEOUT, sleeper);
    return Optional.of(
        check
            .get()
            .run(new AuditCheck.Request(clickHouse, startedAt, waits, rotation, step -> {})));
  }
}
