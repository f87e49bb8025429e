package dev.hookline.audit;

import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.factstore.FactStore;
import dev.hookline.factstore.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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

  private static final int MAX_SCOPES = 5;
  private static final Duration JOB_TIMEOUT = Duration.ofSeconds(45);

  /**
   * Proving a difference takes three waits, and the worker publishes its progress within 14
   * seconds. The timeout is no longer, because after a restore it delays the report of lost events.
   */
  private static final Duration FACTS_TIMEOUT = Duration.ofSeconds(45);

  private final Connections connections;
  private final ClickHouseClient clickHouse;
  private final FactStore store;
  private final Sleeper sleeper;

  /** The ClickHouse client must have {@link #SETTINGS}. */
  IncrementalAudit(Connections connections, FactStore store, Sleeper sleeper) {
    this.connections = connections;
    this.clickHouse = connections.clickHouse();
    this.store = store;
    this.sleeper = sleeper;
  }

  /**
   * Audits offsets that the job has committed. Without a record it queries nothing.
   *
   * @param rotation a round-robin counter that selects the scopes whose facts are compared
   * @throws HooklineException if the job does not settle
   */
  AuditReport run(
      WebhookLog log, OffsetRanges offsets, AuditReport.Coverage coverage, long rotation)
      throws InterruptedException {
    if (offsets.size() == 0) {
      return AuditReport.empty(offsets, coverage);
    }
    FactComparison.Result facts = settleAndCompareFacts(log, offsets, rotation);
    AuditQueries queries = Audit.nearChangedHours(clickHouse, new AuditQueries(offsets, true));
    // A later record may be counted in an hourly aggregate before its row is inserted.
    Recounts recounts = new Recounts(clickHouse, () -> Audit.hasGrown(log, offsets), step -> {});
    Recounts.Hours hours = recounts.hours(queries.aggregateSummary());
    Recounts.View view = recounts.view(queries.viewSummary());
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
    examples.addAll(Examples.of(hours, view, objects, facts));
    return new AuditReport(
        true,
        Optional.empty(),
        offsets,
        coverage,
        findings,
        hours.summary(),
        view.summary(),
        AuditReport.Objects.of(objects),
        facts.facts(),
        examples);
  }

  private FactComparison.Result settleAndCompareFacts(
      WebhookLog log, OffsetRanges offsets, long rotation) throws InterruptedException {
    // Fails at once if there is no job to wait for.
    if (connections.flink().checkpoints().value().isEmpty()) {
      throw HooklineException.error("Flink does not report the job's checkpoints");
    }
    List<Scope> scopes = selectScopes(rotation);
    FactComparison comparison =
        new FactComparison(
            clickHouse,
            selected -> store.differences(scopes.stream().filter(selected).toList()),
            new WaitBudget(FACTS_TIMEOUT, sleeper),
            sleeper,
            step -> {});
    Instant startedAt = comparison.now();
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
    FactComparison.Result result =
        scopes.isEmpty() ? FactComparison.Result.NONE : comparison.run(startedAt);
    // Stale facts do not fail the audit: the status shows their age.
    return result.unsettled().isEmpty()
        ? result
        : new FactComparison.Result(
            new AuditReport.Facts(0, scopes.size()), List.of(), Optional.empty());
  }

  private List<Scope> selectScopes(long rotation) {
    List<Scope> all = new ArrayList<>(store.smallScopes());
    if (all.size() <= MAX_SCOPES) {
      return all;
    }
    Collections.rotate(all, -Math.floorMod(rotation * MAX_SCOPES, all.size()));
    return all.subList(0, MAX_SCOPES);
  }
}
