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
import java.util.function.Function;
import java.util.function.Predicate;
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

  private interface Comparison {
    TableComparison get() throws InterruptedException;
  }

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
    TableComparison aggregates =
        awaitWorker(
            () ->
                scope.events().isEmpty()
                    ? tables.compareAggregates(scope)
                    : compareTouched(events, name -> true),
            waits);
    return events.with(
        rows.plus(values.differing() == 0 ? values : tables.compareValues(scope)).plus(aggregates),
        events.coverage());
  }

  private static TableComparison awaitWorker(Comparison comparison, WaitBudget waits)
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
   * Checks that the users' tables have the rows of the audited events, and that the current states
   * and rollups reflect them. Returns the report with the result added. It skips tables that the
   * worker has not yet filled up to {@code stored}.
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

    List<String> skipped = awaitTables(stored, progress, sleeper);
    Predicate<String> isFilled = name -> !skipped.contains(name);
    TableComparison rows = inSlices(events, slice -> tables.compareRows(slice, isFilled));
    TableComparison aggregates = compareTouched(events, isFilled);
    boolean isBehind = !skipped.isEmpty();
    if (aggregates.differing() > 0) {
      // After an erasure has changed typed rows, the worker needs a moment to notice that it must
      // rebuild. It has noticed once its watermark has passed the present, or is unknown.
      List<String> rebuilding = awaitTables(tables.now(), progress, sleeper);
      aggregates = compareTouched(events, isFilled.and(name -> !rebuilding.contains(name)));
      isBehind |= !rebuilding.isEmpty();
    }
    return events.with(rows.plus(aggregates), isBehind ? ifBehind : events.coverage());
  }

  /** Waits for the tables that follow closely, and returns those that have not reached the time. */
  private List<String> awaitTables(
      long time, Supplier<List<TableProgress>> progress, Sleeper sleeper)
      throws InterruptedException {
    sleeper.pollUntil(
        sleeper.nanoTime() + TableState.MAX_LAG.toNanos(),
        POLL_INTERVAL,
        () -> behind(time, progress).noneMatch(TableState::isUpToDate));
    return behind(time, progress).map(TableState::name).toList();
  }

  /** Rollups are not compared in slices, because many slices touch the same window. */
  private TableComparison compareTouched(AuditReport events, Predicate<String> names)
      throws InterruptedException {
    return events.offsets().size() == 0
        ? TableComparison.NONE
        : inSlices(events, slice -> tables.compareStates(slice, names))
            .plus(tables.compareRollups(scope(events, events.offsets(), true), names));
  }

  private TableComparison inSlices(AuditReport events, Function<Scope, TableComparison> comparison)
      throws InterruptedException {
    return events.offsets().size() == 0
        ? TableComparison.NONE
        : ParallelSlices.map(
                events.offsets(), slice -> comparison.apply(scope(events, slice, true)))
            .stream()
            .reduce(TableComparison.NONE, TableComparison::plus);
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
        Sql.of(offsets.laterSql()).bindAll(offsets.parameters()),
        Stream.concat(losses.partitions().stream(), losses.acceptedPartitions().stream()).toList());
  }
}
