package dev.hookline.audit;

import dev.hookline.application.AuditCheck;
import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.clients.progress.WaitBudget;
import dev.hookline.tables.TableComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a single audit for {@link ContinuousAudit}. Unlike {@link Audit}, it finds rows through skip
 * indexes and keys instead of scanning tables, so its cost depends on the number of new records
 * rather than on the size of the tables.
 */
final class IncrementalAudit {

  /**
   * The ClickHouse settings that let queries with {@code FINAL} use skip indexes. {@code
   * use_skip_indexes_if_final_exact_mode} is off, because one small new part would make it read a
   * whole month. {@code FINAL} can then miss a duplicate, so the audit searches for duplicates in a
   * separate query.
   */
  static final Map<String, String> SETTINGS =
      Map.of(
          "use_skip_indexes_if_final", "1",
          "use_skip_indexes_if_final_exact_mode", "0",
          "max_threads", "2");

  private static final Duration JOB_TIMEOUT = Duration.ofSeconds(45);

  /**
   * The total time that the application's check may spend waiting. It is short because the audit
   * reports nothing, not even lost events, until that check has ended.
   */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(45);

  private record SliceResult(
      EventFindings findings, List<AuditReport.Example> examples, List<ObjectFindings> objects) {}

  private final Connections connections;
  private final ClickHouseClient clickHouse;
  private final Optional<AuditCheck> check;
  private final Sleeper sleeper;

  /** Creates an audit. The ClickHouse client must be configured with {@link #SETTINGS}. */
  IncrementalAudit(Connections connections, Optional<AuditCheck> check, Sleeper sleeper) {
    this.connections = connections;
    this.clickHouse = connections.clickHouse();
    this.check = check;
    this.sleeper = sleeper;
  }

  /**
   * Audits offset ranges whose rows the job has already written. Runs no query if they are empty.
   *
   * @param rotation see {@link AuditCheck.Request}
   * @param startedAt the start of the audit on ClickHouse's clock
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
    AggregateRecounter recounts =
        new AggregateRecounter(clickHouse, () -> Audit.hasGrown(log, offsets), step -> {});
    AggregateRecounter.Summary hours = recounts.run(queries.aggregateSummary());
    AggregateRecounter.Summary view = recounts.run(queries.viewSummary());
    // Compare rows last, so that a restore of ClickHouse during the earlier steps is detected.
    List<SliceResult> slices = ParallelSlices.map(offsets, this::compare);
    EventFindings findings =
        slices.stream().map(SliceResult::findings).reduce(EventFindings::plus).orElseThrow();
    List<ObjectFindings> objects =
        slices.stream().flatMap(slice -> slice.objects().stream()).toList();
    Map<String, Integer> counts = new HashMap<>();
    List<AuditReport.Example> examples = new ArrayList<>();
    slices.forEach(slice -> examples.addAll(slice.examples()));
    examples.addAll(DifferenceExamples.of(hours, view, objects));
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
   * @throws HooklineException if the job does not catch up in time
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
