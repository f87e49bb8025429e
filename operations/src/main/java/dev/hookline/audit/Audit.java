package dev.hookline.audit;

import dev.hookline.application.Application;
import dev.hookline.application.AuditCheck;
import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.clients.progress.ProgressListener;
import dev.hookline.clients.progress.WaitBudget;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordCodec;
import dev.hookline.tables.TableComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Compares the records in Kafka with the rows in ClickHouse. It reads the topic's current offset
 * ranges, and waits until the job has processed them. It then recounts the aggregates, compares the
 * rows, checks the users' tables, and runs the application's {@link AuditCheck}.
 */
public final class Audit {

  /**
   * The maximum number of missing events for which a partial audit looks for a row outside the
   * audited offsets. Any further missing events count as lost.
   */
  private static final int MAX_SEARCHED_IDENTITIES = 100_000;

  /** The job's maximum delay in writing a window: 5 s until it fires, and 1 s until the flush. */
  static final Duration FIRING_AND_FLUSH = Duration.ofSeconds(6);

  /** The progress message that is sent when the recount starts, after the wait for the job. */
  public static final String RECOUNTING = "recounting the aggregates";

  private record Reject(String identity, int kafkaPartition, long kafkaOffset, String reason) {}

  private record Counts(long physicalRows, long rows, long rejected, String windows) {}

  /** When an audit began, and whether all events accepted until then had reached Kafka. */
  private record Start(AuditStart at, boolean isAllInKafka) {}

  /** The report on the events, and ClickHouse's time when the job had caught up. */
  private record EventsResult(AuditReport report, Instant settledAt) {}

  private final Connections connections;
  private final Optional<AuditCheck> check;
  private final Optional<Instant> since;
  private final ClickHouseClient clickHouse;
  private final Duration timeout;
  private final Sleeper sleeper;
  private final ProgressListener progress;

  /**
   * Creates an audit.
   *
   * @param connections what to audit; a read-only ClickHouse user is enough
   * @param since limits the audit to records from this time on, and to the aggregates that these
   *     records changed; empty for a full audit
   * @param timeout how long all waits for the job and for the application may take together
   * @param progress receives the current step, from two threads
   */
  public Audit(
      Connections connections,
      Optional<Instant> since,
      Duration timeout,
      ProgressListener progress) {
    this(connections, Application.load().auditCheck(), since, timeout, Sleeper.SYSTEM, progress);
  }

  Audit(
      Connections connections,
      Optional<AuditCheck> check,
      Optional<Instant> since,
      Duration timeout,
      Sleeper sleeper,
      ProgressListener progress) {
    this.connections = connections;
    this.check = check;
    this.since = since;
    this.clickHouse = connections.clickHouse();
    this.timeout = timeout;
    this.sleeper = sleeper;
    this.progress = progress;
  }

  /** Like {@link #run(Consumer)}, for a caller that needs only the final report. */
  public AuditReport run() throws InterruptedException {
    return run(events -> {});
  }

  /** Returns a copy of this audit that waits through the given sleeper. */
  public Audit withSleeper(Sleeper other) {
    return new Audit(connections, check, since, timeout, other, progress);
  }

  /**
   * Runs the audit. It may be called again.
   *
   * @param beforeCheck receives the report on the events before the audit waits for the
   *     application. Not called if there is no application, or if the wait for the job timed out.
   * @return a report whose {@code settled} is false if the timeout expired
   * @throws HooklineException with exit code 2 when Kafka or ClickHouse does not respond
   */
  public AuditReport run(Consumer<AuditReport> beforeCheck) throws InterruptedException {
    try {
      WaitBudget waits = new WaitBudget(timeout, sleeper);
      EventsResult events = auditEvents(waits);
      if (!events.report().settled()) {
        return events.report().withSkipped(check);
      }
      progress.accept("comparing the typed tables");
      AuditReport report = new TableAudit(clickHouse).compareAll(events.report(), waits);
      if (check.isEmpty()) {
        return report;
      }
      beforeCheck.accept(report);
      var request = new AuditCheck.Request(clickHouse, events.settledAt(), waits, 0, progress);
      AuditCheck.Result result = check.get().run(request);
      return report.with(result, timedOut(result.unsettled(), "final"));
    } catch (HooklineException e) {
      // A failed query is not a failed check, so the exit code must be 2 rather than 1.
      throw HooklineException.error(e.getMessage(), e);
    }
  }

  private EventsResult auditEvents(WaitBudget waits) throws InterruptedException {
    AuditStart startedAt = AuditStart.read(clickHouse);
    // Check the outbox before the topic, because an event may move to Kafka at any time.
    Start start = new Start(startedAt, !connections.outboxMayHaveEvents());
    try (WebhookLog log = new WebhookLog(connections.kafka())) {
      OffsetRanges offsets = since.map(log::since).orElseGet(log::now);
      try (AuditComparison comparison = new AuditComparison(offsets)) {
        return readAndCompare(log, offsets, start, comparison, waits);
      }
    }
  }

  private EventsResult readAndCompare(
      WebhookLog log,
      OffsetRanges offsets,
      Start start,
      AuditComparison comparison,
      WaitBudget waits)
      throws InterruptedException {
    // Read the topic in the background while the job catches up and ClickHouse recounts.
    ExecutorService reader = Executors.newSingleThreadExecutor();
    try {
      Future<AuditComparison> records =
          reader.submit(() -> readRecords(offsets, comparison), comparison);
      return settleAndCompare(log, offsets, start, records, waits);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof HooklineException known
          ? known
          : HooklineException.error("reading the Kafka records failed: " + e.getCause(), e);
    } finally {
      reader.shutdownNow();
      reader.awaitTermination(1, TimeUnit.MINUTES); // before the comparison closes its files
    }
  }

  private void readRecords(OffsetRanges offsets, AuditComparison comparison) {
    try (WebhookLog log = new WebhookLog(connections.kafka())) {
      log.read(
          offsets,
          record -> addRecord(record, comparison),
          read ->
              progress.accept(
                  read + " of " + offsets.size() + " records read", read, offsets.size()));
    }
  }

  private EventsResult settleAndCompare(
      WebhookLog log,
      OffsetRanges offsets,
      Start start,
      Future<AuditComparison> records,
      WaitBudget waits)
      throws InterruptedException, ExecutionException {
    AuditQueries queries = new AuditQueries(offsets, since.isPresent());
    JobWaiter waiter =
        new JobWaiter(
            JobProgress.of(log, connections.flink()),
            () -> counts(log, offsets, queries),
            sleeper,
            FIRING_AND_FLUSH,
            progress);
    boolean settled = waits.spend((remaining, clock) -> waiter.await(offsets, remaining));
    Instant settledAt = now(clickHouse);
    var recounts = new AggregateRecounter(clickHouse, () -> hasGrown(log, offsets), progress);
    progress.accept(RECOUNTING);
    AuditQueries hourly = since.isPresent() ? nearChangedHours(clickHouse, queries) : queries;
    AggregateRecounter.Summary hours = recounts.run(hourly.aggregateSummary());
    AggregateRecounter.Summary view = recounts.run(hourly.viewSummary());
    List<ObjectFindings> objects;
    Optional<String> unsettled = settled ? Optional.empty() : Optional.of(waiter.reason());
    try (ObjectComparison compared =
        new ObjectComparison(clickHouse, Optional.of(offsets), since.isPresent(), progress)) {
      compared.readTables();
      if (settled && since.isEmpty() && hasGrown(log, offsets)) {
        // The newest objects may come from events that are not stored yet, so wait again.
        unsettled =
            waits.spend(
                (remaining, clock) ->
                    JobBarrier.of(connections, remaining, clock, progress).await());
      }
      progress.accept("comparing the objects");
      objects = compared.compare();
    }

    AuditComparison comparison = records.get();
    progress.accept("comparing rows");
    compareRows(log, queries, comparison);
    EventFindings findings = comparison.findings();
    List<AuditReport.Example> physicalDuplicates =
        findings.physicalDuplicates() == 0
            ? List.of()
            : DifferenceExamples.ofPhysicalDuplicates(clickHouse, queries);

    List<AuditReport.Example> examples = new ArrayList<>(timedOut(unsettled, "preliminary"));
    if (findings.accepted() == 0) {
      examples.add(nothingCompared());
    }
    examples.addAll(comparison.examples());
    examples.addAll(physicalDuplicates);
    examples.addAll(DifferenceExamples.of(hours, view, objects));
    AuditReport report =
        new AuditReport(
            unsettled.isEmpty(),
            since,
            offsets,
            coverage(start, offsets),
            findings,
            hours.counts(),
            view.counts(),
            AuditReport.Objects.of(objects),
            TableComparison.NONE,
            Optional.empty(),
            examples);
    return new EventsResult(report, settledAt);
  }

  /** Returns the report lines that explain a timeout; empty if there was none. */
  private List<AuditReport.Example> timedOut(Optional<String> reason, String counts) {
    if (reason.isEmpty()) {
      return List.of();
    }
    String consequence =
        check
            .map(
                present ->
                    "the " + present.skipped().subject() + " were not checked, and all other")
            .orElse("all");
    return List.of(
        new AuditReport.Example(
            "settled",
            "no, all waits together exceeded " + timeout.toSeconds() + " s, " + reason.get()),
        new AuditReport.Example("settled", consequence + " counts are " + counts));
  }

  static Instant now(ClickHouseClient clickHouse) {
    return clickHouse.one(Sql.of("SELECT now64(3)"), Instant.class);
  }

  /** Returns the coverage. It lacks {@code completeUntil} if earlier records remain unaudited. */
  private AuditReport.Coverage coverage(Start start, OffsetRanges offsets) {
    boolean all = since.isEmpty() || AuditedOffsets.read(clickHouse).isContinuedBy(offsets);
    Instant until =
        start.isAllInKafka() ? start.at().time() : AuditedOffsets.read(clickHouse).completeUntil();
    return new AuditReport.Coverage(
        start.at().order(), all ? Optional.of(until) : Optional.empty(), false, false);
  }

  static AuditQueries nearChangedHours(ClickHouseClient clickHouse, AuditQueries queries) {
    return queries.near(clickHouse.list(queries.eventHours(), Instant.class));
  }

  private AuditReport.Example nothingCompared() {
    String range = since.map(time -> " since " + time).orElse("");
    return new AuditReport.Example(
        "accepted", "the log holds no record" + range + ": nothing was compared");
  }

  static DecodeResult decode(ConsumerRecord<byte[], byte[]> record) {
    return RecordCodec.decode(WebhookLog.toWireRecord(record));
  }

  static void addRecord(ConsumerRecord<byte[], byte[]> record, AuditComparison into) {
    if (decode(record) instanceof DecodeResult.Decoded decoded) {
      into.record(record.partition(), record.offset(), decoded.record());
    } else {
      into.undecodableRecord(record.partition(), record.offset());
    }
  }

  static void addRows(
      ClickHouseClient clickHouse, AuditQueries queries, AuditComparison comparison) {
    clickHouse.forEach(
        queries.rejectedRows(),
        Reject.class,
        row ->
            comparison.reject(
                row.kafkaPartition(), row.kafkaOffset(), row.identity(), row.reason()));
    clickHouse.forEach(queries.eventRows(), EventRow.class, comparison::row);
    clickHouse.forEach(queries.physicalRows(), EventRow.class, comparison::physicalRow);
  }

  private void compareRows(WebhookLog log, AuditQueries queries, AuditComparison comparison) {
    addRows(clickHouse, queries, comparison);
    if (since.isEmpty()) {
      clickHouse.forEach(queries.rowsOutsideRange(), EventRow.class, comparison::rowOutsideRange);
    } else {
      clickHouse.forEach(
          queries.duplicatesOutsideRange(), EventRow.class, comparison::rowOutsideRange);
      clickHouse.forEach(
          queries.physicalDuplicatesOutsideRange(),
          EventRow.class,
          comparison::physicalRowOutsideRange);
      addEarlierRows(clickHouse, queries, comparison, false);
    }
    // A record is always in Kafka before its row exists. So read the end offsets when the first row
    // arrives, at which point the query has already chosen its parts.
    AtomicReference<OffsetRanges> logAfterQuery = new AtomicReference<>();
    clickHouse.forEach(
        queries.rowsBeyondRange(),
        EventRow.class,
        row -> {
          OffsetRanges now = logAfterQuery.updateAndGet(known -> known == null ? log.now() : known);
          OffsetRanges.Range range = now.ranges().get(row.partition());
          if (range == null || row.offset() >= range.to()) {
            comparison.rowAtUnknownOffset(row);
          }
        });
  }

  /**
   * Looks up by id the events that have no row in the audited range, and adds the rows it finds. A
   * redelivered event has its row at the first delivery's offset, which may be before the range.
   *
   * @param stopAtLoss whether to stop once a batch of ids finds no row, to report a loss sooner
   */
  static void addEarlierRows(
      ClickHouseClient clickHouse,
      AuditQueries queries,
      AuditComparison comparison,
      boolean stopAtLoss) {
    List<String> missing = comparison.missing(MAX_SEARCHED_IDENTITIES);
    for (int from = 0; from < missing.size(); from += AuditQueries.MAX_EVENT_IDS) {
      List<String> batch =
          missing.subList(from, Math.min(missing.size(), from + AuditQueries.MAX_EVENT_IDS));
      List<String> ids =
          batch.stream()
              .map(identity -> EventIdentity.parse(identity).eventId())
              .distinct()
              .toList();
      List<EventRow> found =
          queries.rowsWithIds(ids).stream()
              .flatMap(lookup -> clickHouse.list(lookup, EventRow.class).stream())
              .filter(row -> batch.contains(row.identity()))
              .toList();
      if (found.isEmpty() && stopAtLoss) {
        return;
      }
      found.forEach(comparison::rowOutsideRange);
    }
  }

  static boolean hasGrown(WebhookLog log, OffsetRanges offsets) {
    OffsetRanges now = log.now();
    return offsets.ranges().entrySet().stream()
        .anyMatch(range -> now.ranges().get(range.getKey()).to() > range.getValue().to());
  }

  /** Formats the row counts. Omits the count of hourly windows if Kafka has newer records. */
  private String counts(WebhookLog log, OffsetRanges offsets, AuditQueries queries) {
    boolean live = hasGrown(log, offsets);
    Counts counts = clickHouse.one(queries.counts(), Counts.class);
    return "%s rows, %s seen, %s rejected%s"
        .formatted(
            counts.physicalRows(),
            counts.rows(),
            counts.rejected(),
            live ? "" : ", windows " + counts.windows());
  }
}
