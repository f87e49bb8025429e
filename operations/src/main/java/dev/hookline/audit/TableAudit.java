package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.progress.WaitBudget;
import dev.hookline.status.StoredLosses;
import dev.hookline.tables.TableComparison;
import dev.hookline.tables.TableComparison.Scope;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableState;
import dev.hookline.tables.UserTables;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Compares the users' tables with the audited events. The worker fills these tables shortly after
 * the job has stored the events.
 */
final class TableAudit {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** How long to keep waiting for missing rows if their number does not decrease. */
  private static final Duration MAX_IDLE_TIME = Duration.ofMinutes(1);

  private static final Instant END_OF_TIME = Instant.parse("2262-01-01T00:00:00Z");

  private final ClickHouseClient clickHouse;
  private final UserTables tables;

  TableAudit(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
    this.tables = new UserTables(clickHouse);
  }

  /**
   * Compares the rows, values and aggregates of the users' tables with the events, and returns the
   * report with the result added. Because the worker may lag behind, it waits for missing rows
   * until the budget runs out or their number has not decreased for a minute.
   */
  AuditReport compareAll(AuditReport events, WaitBudget waits) throws InterruptedException {
    Scope scope = scope(events, events.offsets(), events.since().isPresent());
    TableComparison rows = awaitWorker(() -> tables.compareRows(scope, name -> true), waits);
    TableComparison values = tables.compareValues(scope);
    TableComparison aggregates = awaitWorker(() -> tables.compareAggregates(scope), waits);
    return events.with(
        rows.plus(values.differing() == 0 ? values : tables.compareValues(scope)).plus(aggregates),
        events.coverage());
  }

  private static TableComparison awaitWorker(Supplier<TableComparison> comparison, WaitBudget waits)
      throws InterruptedException {
    TableComparison rows = comparison.get();
    Duration idle = Duration.ZERO;
    // Any difference is checked again, because a query does not read two tables at one instant.
    boolean isFinal = rows.differing() == 0;
    while (!isFinal) {
      Duration pause = POLL_INTERVAL.plus(idle);
      boolean hasTimeLeft = waits.sleep(pause);
      long missingBefore = rows.missing();
      rows = comparison.get();
      idle = rows.missing() < missingBefore ? Duration.ZERO : idle.plus(pause);
      isFinal = rows.missing() == 0 || idle.compareTo(MAX_IDLE_TIME) >= 0 || !hasTimeLeft;
    }
    return rows;
  }

  /**
   * Checks that the users' tables have the rows of the audited events, and returns the report with
   * the result added. It skips tables that the worker has not yet filled up to {@code stored}.
   *
   * @param stored a time by which the events were stored, in epoch milliseconds on ClickHouse's
   *     clock
   * @param ifBehind the coverage to report if a table is skipped. It must not advance the time up
   *     to which the data is reported as complete
   */
  AuditReport compareNew(
      AuditReport events,
      long stored,
      Supplier<List<TableProgress>> progress,
      AuditReport.Coverage ifBehind,
      Sleeper sleeper)
      throws InterruptedException {
    if (tables.states(List.of()).isEmpty()) {
      return events;
    }

    sleeper.pollUntil(
        sleeper.nanoTime() + TableState.MAX_LAG.toNanos(),
        POLL_INTERVAL,
        () -> behind(stored, progress).noneMatch(TableState::isUpToDate));
    List<String> skipped = behind(stored, progress).map(TableState::name).toList();
    TableComparison rows =
        events.offsets().size() == 0
            ? TableComparison.NONE
            : ParallelSlices.map(
                    events.offsets(),
                    slice ->
                        tables.compareRows(
                            scope(events, slice, true), name -> !skipped.contains(name)))
                .stream()
                .reduce(TableComparison.NONE, TableComparison::plus);
    return events.with(rows, skipped.isEmpty() ? events.coverage() : ifBehind);
  }

  /**
   * Returns whether the worker has caught up with filling the users' tables. Tables that are
   * refreshed on a schedule are ignored.
   */
  boolean isUpToDate(Supplier<List<TableProgress>> progress) {
    return behind(Long.MAX_VALUE, progress).allMatch(TableState::isUpToDate);
  }

  private Stream<TableState> behind(long time, Supplier<List<TableProgress>> progress) {
    return tables.states(progress.get()).stream()
        .filter(table -> !table.hasSchedule() && table.watermark().oldest() < time);
  }

  private Scope scope(AuditReport events, OffsetRanges offsets, boolean isPartial) {
    Sql inRange = Sql.of(offsets.containsSql()).bindAll(offsets.parameters());
    // A continuous audit needs no time limit, because it compares only tables that the worker
    // reports as complete, whatever the gateways' clocks say.
    Instant before = events.coverage().continuous() ? END_OF_TIME : events.coverage().startedAt();
    StoredLosses losses = StoredLosses.read(clickHouse);
    return new Scope(
        before,
        isPartial ? Optional.of(inRange) : Optional.empty(),
        Stream.concat(losses.partitions().stream(), losses.acceptedPartitions().stream()).toList());
  }
}
