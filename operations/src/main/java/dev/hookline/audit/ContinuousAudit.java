package dev.hookline.audit;

import dev.hookline.application.AuditCheck;
import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.EndMarkers;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.clients.progress.WaitBudget;
import dev.hookline.status.StoredLosses;
import dev.hookline.tables.TableProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Audits the records that the job has committed since the last passed audit, and stores the result.
 * Call {@link #poll} every few seconds. It audits once per configured interval, or sooner, for
 * example if there is a backlog.
 *
 * <p>Each audit notes its start time together with the topic's end offsets. Once audits have passed
 * up to those offsets, that time is stored as {@code complete_until}, the time up to which the data
 * is complete.
 *
 * <p>The {@code audits} table holds all state that must survive a restart. Two instances may audit
 * the same records, which is harmless. Not thread-safe.
 */
public final class ContinuousAudit implements AutoCloseable {

  /** The maximum number of records in one audit, which bounds the sets in ClickHouse's queries. */
  private static final int MAX_RECORDS = 1_500_000;

  /**
   * The ClickHouse settings that let queries with {@code FINAL} use skip indexes. {@code
   * use_skip_indexes_if_final_exact_mode} is off, because one small new part would make it read a
   * whole month. {@code FINAL} can then miss a duplicate, which {@link DuplicateFinder} does not.
   */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "use_skip_indexes_if_final", "1",
          "use_skip_indexes_if_final_exact_mode", "0",
          "max_threads", "2",
          "log_comment", "continuous audit");

  private static final Duration JOB_TIMEOUT = Duration.ofSeconds(45);

  /**
   * The total time that the application's check may spend waiting. It is short because the audit
   * reports nothing, not even lost events, until that check has ended.
   */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(45);

  /**
   * How many already audited records of each partition are read again to detect a truncated log.
   * One would not be enough, because not every record has a row.
   */
  private static final int RECHECKED_RECORDS = 20;

  /** How long an audit waits for the job to commit the end offsets that the audit has just read. */
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

  private static final String HISTORY =
      """
      SELECT argMax(audited_at, (started_at, audited_at)) AS last,
          maxIf(started_at, NOT ok) > maxIf(started_at, ok) AS failed,
          countIf(ok AND accepted > 0) AS passed
      FROM audits WHERE continuous OR complete_until IS NOT NULL""";

  private record History(Instant last, boolean failed, long passed) {

    /**
     * Returns whether the last audit is younger than the interval. An audit that is dated in the
     * future does not count, because a wrong clock makes its age unknown.
     */
    boolean hasAuditWithin(Duration interval, Instant now) {
      return !last.isAfter(now) && now.isBefore(last.plus(interval));
    }
  }

  private final Connections connections;
  private final Optional<AuditCheck> check;
  private final Supplier<List<TableProgress>> tables;
  private final Duration interval;
  private final int maxRecords;
  private final Sleeper sleeper;
  private final WebhookLog log;
  private final EndMarkers<Instant> markers = new EndMarkers<>();

  /**
   * The offsets up to which the job is known to have written all rows. They are kept only while
   * there is a backlog, so that the next audit need not wait for the job again.
   */
  private Map<Integer, Long> settled = Map.of();

  private volatile OptionalLong lag = OptionalLong.empty();
  private boolean hasBacklog;
  private boolean differedBefore;

  /** How long the last audit took. The pause before the next audit is shortened by this much. */
  private Duration lastDuration = Duration.ZERO;

  /** Whether a lagging typed table kept the last audit from advancing {@code complete_until}. */
  private boolean awaitsTables;

  /**
   * Creates the audit, and opens its Kafka consumer.
   *
   * @param connections its ClickHouse client must be allowed to write
   * @param check the application's check. It runs in every audit that has new records, so it must
   *     be cheap
   * @param tables reports how far the worker has filled each user's table
   * @param interval the time from the start of one audit to the start of the next
   */
  public ContinuousAudit(
      Connections connections,
      Optional<AuditCheck> check,
      Supplier<List<TableProgress>> tables,
      Duration interval) {
    this(connections, check, tables, interval, MAX_RECORDS, Sleeper.SYSTEM);
  }

  ContinuousAudit(
      Connections connections,
      Optional<AuditCheck> check,
      Supplier<List<TableProgress>> tables,
      Duration interval,
      int maxRecords,
      Sleeper sleeper) {
    this.connections = connections.with(connections.clickHouse().withSettings(SETTINGS));
    this.check = check;
    this.tables = tables;
    this.interval = interval;
    this.maxRecords = maxRecords;
    this.sleeper = sleeper;
    this.log = WebhookLog.failingFast(connections.kafka());
  }

  /**
   * Runs an audit if one is due.
   *
   * @return the result, if one was stored
   * @throws HooklineException if a server does not respond, or the job does not catch up
   */
  public Optional<AuditReport> poll() throws InterruptedException {
    ClickHouseClient clickHouse = connections.clickHouse();
    AuditStart start = AuditStart.read(clickHouse);
    Instant startedAt = start.time();
    Map<Integer, Long> committed = log.committed();
    // Read the audited offsets before the end offsets. Otherwise another worker could store audited
    // offsets beyond those end offsets in between.
    AuditedOffsets position = AuditedOffsets.read(clickHouse);
    History history = clickHouse.one(Sql.of(HISTORY), History.class);
    OffsetRanges retained = log.unconfirmed();
    lag = OptionalLong.of(position.next(retained, retained.ends(), Long.MAX_VALUE).size());
    // Audit as soon as the first complete_until can be stored. Otherwise the status would say "No
    // recent audit" for a whole interval after a slow first start.
    boolean canClaimFirstTime =
        position.completeUntil().equals(Instant.EPOCH)
            && markers.oldest().filter(ends -> ends.isReachedBy(committed)).isPresent();
    // After a stored failure, wait for the full interval.
    Duration pause = history.failed() ? interval : interval.minus(lastDuration);
    boolean due =
        !history.hasAuditWithin(pause, startedAt)
            || (!history.failed()
                && (hasBacklog
                    || differedBefore
                    || canClaimFirstTime
                    || (awaitsTables && new TableAudit(clickHouse).isUpToDate(tables))));
    if (!due) {
      return Optional.empty();
    }
    long startNanos = sleeper.nanoTime();
    AuditReport report = audit(start, position, history, committed);
    lastDuration = Duration.ofNanos(sleeper.nanoTime() - startNanos);
    return store(report);
  }

  /**
   * Returns whether the last audit reached its size limit and left records for the next one. The
   * caller should then poll again at once.
   */
  public boolean hasBacklog() {
    return hasBacklog;
  }

  /** Returns the number of records that were still unaudited at the last poll. Thread-safe. */
  public OptionalLong lag() {
    return lag;
  }

  private AuditReport audit(
      AuditStart start, AuditedOffsets last, History history, Map<Integer, Long> committedBefore)
      throws InterruptedException {
    ClickHouseClient clickHouse = connections.clickHouse();
    Map<Integer, Long> settledBefore = settled;
    settled = Map.of();
    StoredLosses losses = new LossDetector(clickHouse).check();
    OffsetRanges all = markEnds(start.time(), committedBefore);
    Map<Integer, Long> committed = hasBacklog ? log.committed() : awaitCommit(all);
    AuditedOffsets position = rewindIfTruncated(last, all);
    OffsetRanges unaudited = position.next(all, committed, Long.MAX_VALUE);
    OffsetRanges offsets = position.next(all, committed, maxRecords);
    Instant until = markers.removeReachedBy(offsets.ends()).orElse(Instant.EPOCH);
    AuditReport.Coverage coverage =
        new AuditReport.Coverage(
            start.order(),
            Optional.of(Collections.max(List.of(until, position.completeUntil()))),
            true,
            !position.isContinuedBy(offsets));
    hasBacklog = offsets.size() < unaudited.size();

    Instant startedAt = Audit.now(clickHouse);
    boolean isSettled = offsets.size() == 0 || (hasBacklog && offsets.isReachedBy(settledBefore));
    if (!isSettled) {
      awaitJob(unaudited);
    }
    Instant stored = Audit.now(clickHouse);
    AuditReport report = compare(offsets, coverage, history.passed(), startedAt);
    if (report.passed() && losses.events() == 0) {
      report =
          new TableAudit(clickHouse)
              .compareNew(
                  report,
                  stored.toEpochMilli(),
                  tables,
                  coverage.until(position.completeUntil()),
                  sleeper);
    }
    awaitsTables = !report.coverage().equals(coverage);
    if (hasBacklog && report.passed()) {
      settled = isSettled ? settledBefore : unaudited.ends();
    }
    return report.withLosses(losses);
  }

  /**
   * Returns the topic's current offset ranges, and remembers that the data is complete until {@code
   * time} once audits have reached their ends. Nothing is remembered if accepted events may be
   * missing from Kafka, which is the case if the outbox may hold events or a partition ends before
   * the job's committed offset.
   */
  private OffsetRanges markEnds(Instant time, Map<Integer, Long> committed) {
    // Check the outbox before the topic, because an event may move to Kafka at any time.
    boolean isAllInKafka = !connections.outboxMayHaveEvents();
    OffsetRanges all = log.now();
    Map<Integer, Long> ends = all.ends();
    boolean hasAllCommitted =
        committed.entrySet().stream()
            .allMatch(next -> next.getValue() <= ends.getOrDefault(next.getKey(), 0L));
    if (isAllInKafka && hasAllCommitted) {
      markers.add(time, all);
    }
    return all;
  }

  /**
   * Waits until the job has committed the given end offsets or the timeout expires, and returns the
   * committed offsets.
   */
  private Map<Integer, Long> awaitCommit(OffsetRanges all) throws InterruptedException {
    sleeper.pollUntil(
        sleeper.nanoTime() + COMMIT_TIMEOUT.toNanos(),
        CatchUp.POLL_INTERVAL,
        () -> all.isReachedBy(log.committed()));
    return log.committed();
  }

  /**
   * Waits until the job has written the rows of offsets that it has committed.
   *
   * @throws HooklineException if the job does not catch up in time
   */
  private void awaitJob(OffsetRanges offsets) throws InterruptedException {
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

  /**
   * Runs the application's check and the engine, unless there are no records.
   *
   * @param rotation see {@link AuditCheck.Request}
   * @param startedAt the start of the audit on ClickHouse's clock
   */
  private AuditReport compare(
      OffsetRanges offsets, AuditReport.Coverage coverage, long rotation, Instant startedAt)
      throws InterruptedException {
    if (offsets.size() == 0) {
      return AuditReport.empty(offsets, coverage).withSkipped(check);
    }
    ClickHouseClient clickHouse = connections.clickHouse();
    WaitBudget waits = new WaitBudget(CHECK_TIMEOUT, sleeper);
    var request = new AuditCheck.Request(clickHouse, startedAt, waits, rotation, step -> {});
    Optional<AuditCheck.Result> application =
        check.isEmpty() ? Optional.empty() : Optional.of(check.get().run(request));
    AuditReport events =
        new AuditEngine(clickHouse, log, new AuditScope(offsets, AuditScope.Kind.NEW), step -> {})
            .run(Optional.empty(), coverage, () -> {});
    return application.map(result -> events.with(result, List.of())).orElse(events);
  }

  /**
   * Moves the audited offsets back if the last audited records were replaced in Kafka. That happens
   * if a log is truncated and then grows past the job's offset again. The job skips the new records
   * before its offset, so they must be audited.
   */
  private AuditedOffsets rewindIfTruncated(AuditedOffsets position, OffsetRanges all) {
    Map<Integer, Long> ends = new TreeMap<>(position.ends());
    ends.replaceAll(
        (partition, end) -> {
          if (!position.topicId().equals(all.topicId()) || !all.contains(partition, end - 1)) {
            return end;
          }
          long from = Math.max(all.ranges().get(partition).from(), end - RECHECKED_RECORDS);
          List<TruncatedRowFinder.Row> replaced =
              TruncatedRowFinder.find(
                  connections.clickHouse(), log, all, partition, new Range(from, end));
          return replaced.isEmpty() ? end : from;
        });
    return new AuditedOffsets(position.topicId(), ends, position.completeUntil());
  }

  /**
   * Stores the report and returns it. A job restart, a rebuild or an erasure can cause a transient
   * difference, so the first failure without lost events is not stored, and the result is empty. If
   * the next audit fails too, its report is stored.
   */
  private Optional<AuditReport> store(AuditReport report) {
    if (!report.passed() && report.findings().lost() == 0 && !differedBefore) {
      differedBefore = true;
      return Optional.empty();
    }
    Optional<String> error = AuditLog.add(Optional.of(connections.clickHouse()), report);
    if (error.isPresent()) {
      throw HooklineException.error(error.get());
    }
    differedBefore = false;
    return Optional.of(report);
  }

  @Override
  public void close() {
    log.close();
  }
}
