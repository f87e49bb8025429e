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
import java.util.HashMap;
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

  private record SliceResult(
      Findings findings, List<AuditReport.Example> examples, List<ObjectFindings> objects) {}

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
   * Audits offsets whose rows the job has written. Without a record it queries nothing.
   *
   * @param rotation see {@link AuditCheck.Request}
   * @param startedAt on ClickHouse's clock
   */
  AuditReport run(
      WebhookLog log,
      OffsetRanges offsets,
      AuditReport.Coverage coverage,
      long rotation,
      Instant startedAt)
      throws InterruptedException {
    if (offsets.size() == 0) {
      return AuditReport.empty(offsets, coverage).withSkipped(check);
    }
    Optional<AuditCheck.Result> application = checkApplication(rotation, startedAt);
    AuditQueries queries = Audit.nearChangedHours(clickHouse, new AuditQueries(offsets, true));
    // A later record may be counted in an hourly aggregate before its row is inserted.
    Recounts recounts = new Recounts(clickHouse, () -> Audit.hasGrown(log, offsets), step -> {});
    Recounts.Summary hours = recounts.run(queries.aggregateSummary());
    Recounts.Summary view = recounts.run(queries.viewSummary());
    // Compare rows last, so that a restore of ClickHouse during the earlier steps is detected.
    List<SliceResult> slices = ParallelSlices.map(offsets, this::compare);
    Findings findings =
        slices.stream().map(SliceResult::findings).reduce(Findings::plus).orElseThrow();
    List<ObjectFindings> objects =
        slices.stream().flatMap(slice -> slice.objects().stream()).toList();
    Map<String, Integer> counts = new HashMap<>();
    List<AuditReport.Example> examples = new ArrayList<>();
    slices.forEach(slice -> examples.addAll(slice.examples()));
    examples.addAll(Examples.of(hours, view, objects));
    examples.removeIf(
        example ->
            counts.merge(example.field(), 1, Integer::sum) > AuditComparison.EXAMPLES_PER_FIELD);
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

  private SliceResult compare(OffsetRanges slice) {
    List<ObjectFindings> objects = ObjectComparison.byKeys(clickHouse, slice);
    AuditQueries queries = new AuditQueries(slice, true);
    try (WebhookLog log = WebhookLog.failingFast(connections.kafka());
        AuditComparison comparison = new AuditComparison(slice)) {
      log.read(slice, record -> Audit.addRecord(record, comparison), read -> {});
      Audit.addRows(clickHouse, queries, comparison);
      clickHouse.forEach(
          queries.copiesOutsideRange(), EventRow.class, comparison::physicalRowOutsideRange);
      Audit.addEarlierRows(clickHouse, queries, comparison, true);
      return new SliceResult(comparison.findings(), comparison.examples(), objects);
    }
  }

  /**
   * Waits until the job has written the rows of offsets that it has committed.
   *
   * @throws HooklineException if the job does not settle
   */
  void awaitJob(WebhookLog log, OffsetRanges offsets) throws InterruptedException {
    // Fails at once if there is no job to wait for.
    if (connections.flink().checkpoints().value().isEmpty()) {
      throw HooklineException.error("Flink does not report the job's checkpoints");
    }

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
  }

  private Optional<AuditCheck.Result> checkApplication(long rotation, Instant startedAt)
      throws InterruptedException {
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
