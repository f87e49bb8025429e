package dev.hookline.audit;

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
 * Call {@link #poll} every few seconds. It audits once per interval, and immediately if rows are
 * missing or there is a backlog.
 *
 * <p>The time until which the data is complete is always the audit's own start, just before a
 * confirmed read of the log's ends. It is stored with the first passed audit that reaches these
 * ends.
 *
 * <p>The table {@code audits} holds all state that must survive a restart. Two instances may audit
 * the same records, which is harmless. Not thread-safe.
 */
public final class ContinuousAudit implements AutoCloseable {

  /**
   * The maximum number of records of one audit. It is large, because each audit recounts the whole
   * hours of its events.
   */
  private static final int MAX_RECORDS = 2_000_000;

  /** The maximum size of the payloads of one audit, which ClickHouse may parse in one statement. */
  private static final long MAX_PAYLOAD_BYTES = 1L << 30;

  /** How many audited records of each partition are read again. Not every record has a row. */
  private static final int RECHECKED_RECORDS = 20;

  /** How long an audit waits for the job to commit the ends that it has just read. */
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

  private static final String HISTORY =
      """
      SELECT argMax(audited_at, (started_at, audited_at)) AS last,
          maxIf(started_at, NOT ok) > maxIf(started_at, ok) AS failed,
          countIf(ok AND accepted > 0) AS passed
      FROM audits WHERE continuous OR complete_until IS NOT NULL""";

  private record History(Instant last, boolean failed, long passed) {

    /** An audit in the future was dated by a wrong clock, so its age is unknown. */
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
  private final MissingRows missingRows;
  private final EndMarkers<Instant> markers = new EndMarkers<>();

  /** The committed offsets at the previous poll. Their rows should be inserted by now. */
  private Map<Integer, Long> committedBefore = Map.of();

  /**
   * The offsets whose rows the job had written before the last audit, if that has left a backlog.
   */
  private Map<Integer, Long> settled = Map.of();

  private volatile OptionalLong lag = OptionalLong.empty();
  private boolean hasBacklog;
  private boolean differedBefore;

  /** How long the last audit took. Records have piled up meanwhile, so the pause is shorter. */
  private Duration lastDuration = Duration.ZERO;

  /** Whether a table that lagged has kept the last audit from advancing the time. */
  private boolean awaitsTables;

  /**
   * Opens a Kafka consumer.
   *
   * @param connections with the writer's ClickHouse client
   * @param check the application's check of a sample, which must be cheap
   * @param tables the progress of the users' tables
   * @param interval from the start of one audit to that of the next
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
    this.connections =
        connections.with(connections.clickHouse().withSettings(IncrementalAudit.SETTINGS));
    this.check = check;
    this.tables = tables;
    this.interval = interval;
    this.maxRecords = maxRecords;
    this.sleeper = sleeper;
    this.missingRows = new MissingRows(this.connections.clickHouse());
    this.log = WebhookLog.failingFast(connections.kafka());
  }

  /**
   * Audits, if it is time or if rows are missing.
   *
   * @return the result, if one was stored
   * @throws HooklineException if a server does not respond, or the job does not settle
   */
  public Optional<AuditReport> poll() throws InterruptedException {
    ClickHouseClient clickHouse = connections.clickHouse();
    AuditStart start = AuditStart.read(clickHouse);
    Instant startedAt = start.time();
    Map<Integer, Long> committed = log.committed();
    // Read before the ends, or another auditor could store a position beyond them in between.
    AuditPosition position = AuditPosition.read(clickHouse);
    History history = clickHouse.one(Sql.of(HISTORY), History.class);
    OffsetRanges retained = log.unconfirmed();
    OffsetRanges inserted =
        position.next(retained, committedBefore, Math.min(maxRecords, ParallelSlices.MAX_RECORDS));
    lag = OptionalLong.of(position.next(retained, retained.ends(), Long.MAX_VALUE).size());
    committedBefore = committed;
    // Otherwise the status would say "No recent audit" for an interval after a slow first start.
    boolean canClaimFirstTime =
        position.completeUntil().equals(Instant.EPOCH)
            && markers.oldest().filter(ends -> ends.isReachedBy(committedBefore)).isPresent();
    // After a stored failure, wait for the full interval.
    Duration pause = history.failed() ? interval : interval.minus(lastDuration);
    boolean due =
        !history.hasAuditWithin(pause, startedAt)
            || (!history.failed()
                && (hasBacklog
                    || differedBefore
                    || canClaimFirstTime
                    || (awaitsTables && new TableAudit(clickHouse).isUpToDate(tables))
                    || missingRows.anyIn(log, inserted)));
    if (!due) {
      return Optional.empty();
    }
    long startNanos = sleeper.nanoTime();
    AuditReport report = audit(start, position, history);
    lastDuration = Duration.ofNanos(sleeper.nanoTime() - startNanos);
    return store(report);
  }

  /**
   * Returns whether the last audit left out committed records, so that the next poll need not wait.
   */
  public boolean hasBacklog() {
    return hasBacklog;
  }

  /** Returns how many records no passed audit had covered at the last poll. Thread-safe. */
  public OptionalLong lag() {
    return lag;
  }

  private AuditReport audit(AuditStart start, AuditPosition last, History history)
      throws InterruptedException {
    ClickHouseClient clickHouse = connections.clickHouse();
    Map<Integer, Long> settledBefore = settled;
    settled = Map.of();
    StoredLosses losses = new LossDetector(clickHouse).check();
    OffsetRanges all = markEnds(start.time(), committedBefore);
    Map<Integer, Long> committed = hasBacklog ? log.committed() : awaitCommit(all);
    AuditPosition position = rewindIfTruncated(last, all);
    OffsetRanges unaudited = position.next(all, committed, Long.MAX_VALUE);
    OffsetRanges offsets = nextOffsets(position, all, committed);
    Instant until = markers.removeReachedBy(offsets.ends()).orElse(Instant.EPOCH);
    AuditReport.Coverage coverage =
        new AuditReport.Coverage(
            start.order(),
            Optional.of(Collections.max(List.of(until, position.completeUntil()))),
            true,
            !position.isContinuedBy(offsets));
    hasBacklog = offsets.size() < unaudited.size();

    IncrementalAudit events = new IncrementalAudit(connections, check, sleeper);
    Instant startedAt = Audit.now(clickHouse);
    boolean isSettled = offsets.size() == 0 || (hasBacklog && offsets.isReachedBy(settledBefore));
    if (!isSettled) {
      events.awaitJob(log, unaudited);
    }
    Instant stored = Audit.now(clickHouse);
    AuditReport report = events.run(log, offsets, coverage, history.passed(), startedAt);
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
   * Reads the log's ends, and remembers them with the time if they include every event that was
   * accepted before it. They do not while the outbox has events, or if the job had already read
   * beyond them.
   */
  private OffsetRanges markEnds(Instant time, Map<Integer, Long> committed) {
    // The outbox comes before the log, because the relay may move an event at any time.
    boolean isAllInKafka = !connections.outboxMayHaveEvents().getAsBoolean();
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

  /** Returns the committed offsets once they have reached the ends, or after the timeout. */
  private Map<Integer, Long> awaitCommit(OffsetRanges all) throws InterruptedException {
    sleeper.pollUntil(
        sleeper.nanoTime() + COMMIT_TIMEOUT.toNanos(),
        CatchUp.POLL_INTERVAL,
        () -> all.isReachedBy(log.committed()));
    return log.committed();
  }

  private OffsetRanges nextOffsets(
      AuditPosition position, OffsetRanges all, Map<Integer, Long> committed) {
    OffsetRanges offsets = position.next(all, committed, maxRecords);
    for (int records = maxRecords / 2; records > 0 && isTooLarge(offsets); records /= 2) {
      offsets = position.next(all, committed, records);
    }
    return offsets;
  }

  private boolean isTooLarge(OffsetRanges offsets) {
    return offsets.size() > 0
        && connections.clickHouse().one(new AuditQueries(offsets).payloadBytes(), Long.class)
            > MAX_PAYLOAD_BYTES;
  }

  /**
   * Moves the position back if the last audited records were replaced. A truncated log can grow
   * past the job's offset, and the job then skips the new records before that offset.
   */
  private AuditPosition rewindIfTruncated(AuditPosition position, OffsetRanges all) {
    Map<Integer, Long> ends = new TreeMap<>(position.ends());
    ends.replaceAll(
        (partition, end) -> {
          if (!position.topicId().equals(all.topicId()) || !all.contains(partition, end - 1)) {
            return end;
          }
          long from = Math.max(all.ranges().get(partition).from(), end - RECHECKED_RECORDS);
          List<TruncatedRows.Row> replaced =
              TruncatedRows.find(
                  connections.clickHouse(), log, all, partition, new Range(from, end));
          return replaced.isEmpty() ? end : from;
        });
    return new AuditPosition(position.topicId(), ends, position.completeUntil());
  }

  /**
   * Stores the report, unless it is a first failure without lost events. A job restart, a rebuild
   * or an erasure can cause a transient difference. Lost events are never transient.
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
