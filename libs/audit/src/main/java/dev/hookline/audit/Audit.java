package dev.hookline.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.schema.AuditQueries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * One audit. It fixes the cut, reads the log up to it and waits until the job has processed it.
 * Then it recounts the aggregates, reads the rows and compares them with the log.
 */
public final class Audit {

  /** The most rows from beyond the cut that can be checked. */
  private static final int MAX_BEYOND = 100_000;

  /** The most identities whose row is searched outside the cut. Further ones count as lost. */
  private static final int MAX_SEARCHED = 100_000;

  /** The consequence of windows.fireInterval (5 s) and clickhouse.flushInterval (1 s). */
  private static final Duration FIRING_AND_FLUSH = Duration.ofSeconds(6);

  /** The first step after the wait for the job. */
  public static final String RECOUNTING = "recounting the aggregates";

  /** The step at which the audit holds all records in memory. */
  public static final String COMPARING = "comparing rows";

  private final Connections connections;
  private final Optional<Instant> since;
  private final ClickHouseClient tables;
  private final Duration bound;
  private final boolean afterReplay;
  private final Sleeper sleeper;
  private final Consumer<String> progress;

  /**
   * Prepares an audit.
   *
   * @param connections what to audit; its analyst may be read-only
   * @param since only the records from this time on, and the numbers that they changed; empty for
   *     all
   * @param bound how long to wait at most until the job has settled
   * @param afterReplay whether the job was started without its state, from an older savepoint, or
   *     so long after its savepoint that its blocks have left the server's deduplication window.
   *     Then physical duplicates and view counts that are too high are reported, but are not errors
   * @param progress receives the current step, from two threads
   */
  public Audit(
      Connections connections,
      Optional<Instant> since,
      Duration bound,
      boolean afterReplay,
      Consumer<String> progress) {
    this(connections, since, bound, afterReplay, Sleeper.SYSTEM, progress);
  }

  Audit(
      Connections connections,
      Optional<Instant> since,
      Duration bound,
      boolean afterReplay,
      Sleeper sleeper,
      Consumer<String> progress) {
    this.connections = connections;
    this.since = since;
    this.tables = connections.clickHouse();
    this.bound = bound;
    this.afterReplay = afterReplay;
    this.sleeper = sleeper;
    this.progress = progress;
  }

  /**
   * Runs it. May be run again.
   *
   * @return what was found; {@code settled} is false if the bound was reached first
   * @throws HooklineException with exit code 2 when Kafka or ClickHouse does not answer
   * @throws InterruptedException when the thread is interrupted
   */
  public AuditReport run() throws InterruptedException {
    try (WebhookLog log = new WebhookLog(connections.kafka())) {
      return run(log);
    } catch (HooklineException e) {
      // a refused query says nothing about the events, so the exit code must not be 1
      throw HooklineException.error(e.getMessage(), e);
    }
  }

  private AuditReport run(WebhookLog log) throws InterruptedException {
    OffsetRanges cut = since.map(log::since).orElseGet(log::now);
    // Reading the log uses this process. Meanwhile the job settles and ClickHouse recounts.
    ExecutorService reader = Executors.newSingleThreadExecutor();
    try {
      return run(log, cut, reader.submit(() -> read(cut)));
    } catch (ExecutionException e) {
      throw e.getCause() instanceof HooklineException known
          ? known
          : HooklineException.error(
              "cannot hold or read " + cut.size() + " records; try --since: " + e.getCause(), e);
    } finally {
      reader.shutdownNow();
    }
  }

  private AuditComparison read(OffsetRanges cut) {
    AuditComparison comparison = new AuditComparison(cut);
    try (WebhookLog log = new WebhookLog(connections.kafka())) {
      log.read(
          cut,
          record -> take(record, comparison),
          read -> progress.accept(read + " of " + cut.size() + " records read"));
    }
    return comparison;
  }

  private AuditReport run(WebhookLog log, OffsetRanges cut, Future<AuditComparison> records)
      throws InterruptedException, ExecutionException {
    AuditQueries queries =
        new AuditQueries(tables.database(), Topics.WEBHOOK_EVENTS, cut, since.isPresent());
    Settling settling =
        new Settling(
            JobProgress.of(log, connections.flink()),
            () -> counts(log, cut, queries),
            sleeper,
            FIRING_AND_FLUSH,
            progress);
    boolean settled = settling.await(cut, bound);
    Recounts recounts = new Recounts(tables, () -> hasGrown(log, cut), FIRING_AND_FLUSH, progress);
    progress.accept(RECOUNTING);
    Recounts.Hours hours = recounts.hours(queries.aggregateSummary());
    Recounts.View view = recounts.view(queries.viewSummary());
    Recounts.Objects objects = recounts.objects(queries.objects());
    long unreadable = number(queries.unreadablePayloads());

    AuditComparison comparison = records.get();
    progress.accept(COMPARING);
    compare(log, queries, comparison);
    AuditComparison.Findings findings = comparison.findings();
    List<AuditReport.Example> copies =
        findings.physicalDuplicates() == 0 ? List.of() : copies(queries);

    List<AuditReport.Example> examples = new ArrayList<>();
    if (!settled) {
      examples.add(new AuditReport.Example("settled", settling.reason()));
    }
    if (findings.accepted() == 0) {
      examples.add(
          new AuditReport.Example(
              "accepted",
              "the log holds no record"
                  + since.map(time -> " since " + time).orElse("")
                  + ": nothing was compared"));
    }
    examples.addAll(comparison.examples());
    examples.addAll(copies);
    examples.addAll(cells("aggregate_difference", hours.differing()));
    examples.addAll(cells("view_difference", view.differing()));
    objects
        .messages()
        .forEach(text -> examples.add(new AuditReport.Example("object_difference", text)));
    return new AuditReport(
        settled,
        since,
        cut,
        findings,
        new AuditReport.Aggregates(hours.cells(), hours.unverified(), hours.differing().count()),
        new AuditReport.Views(view.cells(), view.differing().count(), view.fewer().count()),
        new AuditReport.Objects(objects.rows(), objects.differing(), unreadable),
        afterReplay,
        examples);
  }

  private long number(String sql) {
    return Long.parseLong(tables.text(sql, "TSV").strip());
  }

  private static List<AuditReport.Example> cells(String field, Recounts.Cells cells) {
    return cells.texts().stream()
        .limit(AuditComparison.EXAMPLES_PER_FIELD)
        .map(cell -> new AuditReport.Example(field, cell))
        .toList();
  }

  private static void take(ConsumerRecord<byte[], byte[]> record, AuditComparison into) {
    Map<String, byte[]> headers = new LinkedHashMap<>();
    record.headers().forEach(header -> headers.put(header.key(), header.value()));
    DecodeResult result = RecordCodec.decode(new WireRecord(record.key(), headers, record.value()));
    if (result instanceof DecodeResult.Decoded decoded) {
      into.record(record.partition(), record.offset(), decoded.record());
    } else {
      into.undecodableRecord(record.partition(), record.offset());
    }
  }

  private void compare(WebhookLog log, AuditQueries queries, AuditComparison comparison) {
    tables.rows(
        queries.rejectedRows(),
        row ->
            comparison.reject(
                row.get(3).asInt(),
                row.get(4).asLong(),
                row.get(0).asText() + ":" + row.get(1).asText() + ":" + row.get(2).asText(),
                row.get(5).asText()));
    tables.rows(queries.eventRows(), row -> comparison.row(eventRow(row)));
    tables.rows(queries.physicalRows(), row -> comparison.physicalRow(eventRow(row)));
    tables.rows(queries.duplicatesOutsideRange(), row -> comparison.rowElsewhere(eventRow(row)));
    if (since.isPresent()) {
      tables.rows(
          queries.physicalDuplicatesOutsideRange(),
          row -> comparison.physicalRowElsewhere(eventRow(row)));
    }
    findEarlierRows(queries, comparison);
    List<EventRow> beyond = new ArrayList<>();
    // Read the rows before the log's end: a record is in the log before its row exists.
    tables.rows(queries.rowsBeyond(comparison.cut()), row -> keep(beyond, eventRow(row)));
    OffsetRanges now = log.now();
    beyond.stream()
        .filter(row -> !now.ranges().containsKey(row.partition()) || row.offset() >= end(now, row))
        .forEach(comparison::rowFromNowhere);
  }

  /** The row of a redelivery may be older than the cut. */
  private void findEarlierRows(AuditQueries queries, AuditComparison comparison) {
    List<String> missing = comparison.missing(MAX_SEARCHED);
    for (int from = 0; from < missing.size(); from += AuditQueries.MAX_IDENTITIES) {
      List<String> batch =
          missing.subList(from, Math.min(missing.size(), from + AuditQueries.MAX_IDENTITIES));
      tables.rows(queries.rowsOf(batch), row -> comparison.rowElsewhere(eventRow(row)));
    }
  }

  private static void keep(List<EventRow> rows, EventRow row) {
    if (rows.size() == MAX_BEYOND) {
      throw HooklineException.error(
          "more than "
              + MAX_BEYOND
              + " events arrived during the audit, which is too many to compare: run it again when fewer arrive");
    }
    rows.add(row);
  }

  private static long end(OffsetRanges log, EventRow row) {
    return log.ranges().get(row.partition()).to();
  }

  private static EventRow eventRow(JsonNode row) {
    return new EventRow(
        row.get(0).asText(),
        row.get(1).asText(),
        row.get(2).asText(),
        row.get(3).asInt(),
        row.get(4).asLong(),
        row.get(5).asText(),
        row.get(6).asInt() != 0,
        row.path(7).asText(""));
  }

  /** A few examples of rows that are stored more than once, with the likely cause. */
  private List<AuditReport.Example> copies(AuditQueries queries) {
    List<AuditReport.Example> examples = new ArrayList<>();
    tables.rows(
        queries.physicalDuplicates(AuditComparison.EXAMPLES_PER_FIELD),
        row ->
            examples.add(
                new AuditReport.Example(
                    "physical_duplicates",
                    String.format(
                        "the event at partition %s, offset %s is stored %s times, %s",
                        row.get(0).asText(),
                        row.get(1).asText(),
                        row.get(2).asText(),
                        row.get(3).asLong() == 1
                            ? "in one block: it was accepted again after its token was dropped"
                            : "in "
                                + row.get(3).asText()
                                + " blocks: its record was read again"))));
    return examples;
  }

  private static boolean hasGrown(WebhookLog log, OffsetRanges cut) {
    OffsetRanges now = log.now();
    return cut.ranges().entrySet().stream()
        .anyMatch(span -> now.ranges().get(span.getKey()).to() > span.getValue().to());
  }

  /**
   * Returns the row counts. While events arrive the windows keep changing, so they are left out.
   */
  private String counts(WebhookLog log, OffsetRanges cut, AuditQueries queries) {
    boolean live = hasGrown(log, cut);
    Set<String> counts = new HashSet<>();
    tables.rows(
        queries.counts(),
        row ->
            counts.add(
                String.format(
                    "%s rows, %s seen, %s rejected%s",
                    row.get(0).asText(),
                    row.get(1).asText(),
                    row.get(2).asText(),
                    live ? "" : ", windows " + row.get(3).asText())));
    return String.join("", counts);
  }
}
