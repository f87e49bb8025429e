package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlFiles;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.clients.progress.CatchUp;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Recounts the two hourly tables from the events, in SQL. A row of such a table is called a cell.
 * Unless the audit is a full one, only the cells that the audited events changed are compared.
 */
public final class HourComparison {
  /** The maximum number of differing cells that a {@link Summary} describes. */
  private static final int MAX_CELLS = 1_000;

  /** With more hours, a query filters by the first and the last instead of listing them. */
  private static final int MAX_LISTED_HOURS = 3_000;

  /** The job's delay in writing a window: until it fires, and 1 s until the flush. */
  private static final Duration FIRING_AND_FLUSH = CatchUp.FIRE_INTERVAL.plusSeconds(1);

  /** It must be spelled exactly as in the {@code by_hour} skip index. */
  private static final String EVENT_HOUR =
      "toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC')";

  private static final String BLOCK_TIME = "toUnixTimestamp64Milli(UUIDv7ToDateTime(ingest_block))";

  /** An hour in which each of these persons has a later event is left to a later audit. */
  private static final String HOURS_OF_PERSONS =
      """
      SELECT DISTINCT hour FROM (
          SELECT ${event_hour} AS hour FROM normalized_events WHERE (${in_range} OR ${later}) AND person_id <> ''
          GROUP BY org, source, person_id, hour HAVING NOT max(${later}))""";

  private static final String IS_CHANGED =
      """
      (org, source, person_id, hour) IN (
          SELECT org, source, person_id, ${event_hour} FROM normalized_events WHERE ${in_range} AND person_id <> '')""";

  private static final String EXTENT =
      """
      SELECT groupUniqArray(hour) AS hours, count() AS cells, min(first) AS first_block, max(last) AS last_block
      FROM (
          SELECT ${event_hour} AS hour, min(${block_time}) AS first, max(${block_time}) AS last
          FROM normalized_events WHERE ${in_range} GROUP BY org, source, event_type, hour)""";

  /** A later block may be in the table and not yet in the view. */
  private static final String SETTLED_BLOCKS =
      "ingest_block NOT IN (SELECT ingest_block FROM normalized_events WHERE ${later})";

  /**
   * The result of a recount.
   *
   * @param examples a description of each differing cell, up to {@link #MAX_CELLS} of them
   */
  public record Summary(
      long cells,
      long unverifiedCells,
      long differingCells,
      SortedSet<String> examples,
      List<Instant> differingHours) {

    private static Summary ofEqualCells(long cells) {
      return new Summary(cells, 0, 0, new TreeSet<>(), List.of());
    }

    AuditReport.Aggregates counts() {
      return new AuditReport.Aggregates(cells, unverifiedCells, differingCells);
    }
  }

  /** Where some events lie. The insert blocks are given by their times, in epoch milliseconds. */
  private record Extent(List<Instant> hours, long cells, long firstBlock, long lastBlock) {}

  private final ClickHouseClient clickHouse;
  private final AuditScope scope;
  private final BooleanSupplier deliveriesContinue;
  private final boolean isFull;

  HourComparison(
      ClickHouseClient clickHouse, AuditScope scope, BooleanSupplier deliveriesContinue) {
    this.clickHouse = clickHouse;
    this.scope = scope;
    this.deliveriesContinue = deliveriesContinue;
    this.isFull = scope.kind() == AuditScope.Kind.FULL;
  }

  /** Compares all hourly activity with the events before some end offsets. The job must be idle. */
  public static Summary ofIdleJob(ClickHouseClient clickHouse, OffsetRanges offsets) {
    AuditScope all = new AuditScope(offsets, AuditScope.Kind.FULL);
    return new HourComparison(clickHouse, all, () -> false).comparePersons();
  }

  /** Returns whether a row at the audited offsets is credited to a person. */
  static boolean hasPersons(ClickHouseClient clickHouse, AuditScope scope) {
    String first =
        "SELECT org FROM normalized_events WHERE ${in_range} AND person_id <> '' LIMIT 1";
    return !clickHouse.strings(scope.query(first)).isEmpty();
  }

  /** Compares the hourly activity per person. */
  Summary comparePersons() {
    boolean isNew = scope.kind() == AuditScope.Kind.NEW;
    Sql query =
        file("person_hours")
            .with("is_changed", isFull ? "true" : IS_CHANGED)
            .with("stored", isNew ? "internal_employee_windows" : "v_employee_metrics_hourly")
            .bind("adds_late", isNew);
    if (isFull) {
      return recount(query.with("in_hours", "true"));
    }
    List<Instant> hours = clickHouse.list(complete(scope, Sql.of(HOURS_OF_PERSONS)), Instant.class);
    return hours.isEmpty() ? Summary.ofEqualCells(0) : recount(inHours(query, hours));
  }

  /** Compares whole hours of {@code events_by_hour}. */
  Summary compareEventHours() {
    return isFull
        ? recount(settledEvents().with("in_hours", "true"))
        : compareEventHours(extent(scope).hours());
  }

  /**
   * Compares only the new insert blocks of {@code events_by_hour}, and then the whole hours in
   * which those differ.
   *
   * <p>A block's id has its time. The new blocks are those after the last block of the preceding
   * offsets, which includes one whose rows were all merged away. A block can reach beyond the
   * audited offsets, so its rows are also sought around them. If that misses some, or if the clocks
   * of the TaskManagers differ, the only cost is a needless recount of an hour.
   */
  Summary compareNewBlocks() {
    Extent audited = extent(scope);
    if (audited.cells() == 0) {
      return Summary.ofEqualCells(0);
    }
    long lastEarlierBlock = extent(around(/* lengths= */ 0)).lastBlock();
    Sql newBlocks =
        file("event_hours")
            .with("events", "normalized_events WHERE ${in_range}")
            .with("blocks", "${block_time} BETWEEN {first_block:Int64} AND {last_block:Int64}")
            .bind("first_block", Math.min(audited.firstBlock(), lastEarlierBlock + 1))
            .bind("last_block", audited.lastBlock());
    Summary blocks =
        clickHouse.one(
            complete(around(/* lengths= */ 2), inHours(newBlocks, audited.hours())), Summary.class);
    Summary hours = compareEventHours(blocks.differingHours());
    return new Summary(
        audited.cells(), 0, hours.differingCells(), hours.examples(), hours.differingHours());
  }

  private Summary compareEventHours(List<Instant> hours) {
    return hours.isEmpty() ? Summary.ofEqualCells(0) : recount(inHours(settledEvents(), hours));
  }

  private static Sql settledEvents() {
    return file("event_hours")
        .with("events", "normalized_events FINAL WHERE true")
        .with("blocks", SETTLED_BLOCKS);
  }

  /**
   * Returns the offsets from one length of the audited range before its start, to some lengths
   * after its start.
   */
  private AuditScope around(int lengths) {
    Map<Integer, Range> ranges = new TreeMap<>(scope.offsets().ranges());
    ranges.replaceAll(
        (partition, range) -> {
          long length = range.to() - range.from();
          return new Range(Math.max(0, range.from() - length), range.from() + lengths * length);
        });
    return scope.withOffsets(new OffsetRanges(scope.offsets().topicId(), ranges));
  }

  private Extent extent(AuditScope events) {
    return clickHouse.one(complete(events, Sql.of(EXTENT)), Extent.class);
  }

  /**
   * While deliveries arrive, a cell can differ only because the job has not yet written it. Such a
   * difference counts only if it is the same a few seconds later.
   */
  private Summary recount(Sql template) {
    Sql query = complete(scope, template);
    Summary first = clickHouse.one(query, Summary.class);
    if (first.differingCells == 0 || !deliveriesContinue.getAsBoolean()) {
      return first;
    }
    Sleeper.SYSTEM.sleepOrFail(FIRING_AND_FLUSH);
    Summary second = clickHouse.one(query, Summary.class);
    if (Math.max(first.differingCells, second.differingCells) > MAX_CELLS) {
      return second;
    }
    SortedSet<String> both = new TreeSet<>(second.examples);
    both.retainAll(first.examples);
    return new Summary(
        second.cells, second.unverifiedCells, both.size(), both, second.differingHours);
  }

  private static Sql inHours(Sql query, List<Instant> hours) {
    return hours.size() <= MAX_LISTED_HOURS
        ? query.with("in_hours", "hour IN {hours:Array(DateTime64(3, 'UTC'))}").bind("hours", hours)
        : query
            .with(
                "in_hours",
                "hour BETWEEN {first:DateTime64(3, 'UTC')} AND {last:DateTime64(3, 'UTC')}")
            .bind("first", Collections.min(hours))
            .bind("last", Collections.max(hours));
  }

  private Sql complete(AuditScope events, Sql template) {
    return events.query(
        template
            .with("event_hour", EVENT_HOUR)
            .with("block_time", BLOCK_TIME)
            .bind("is_full", isFull)
            .bind("limit", MAX_CELLS));
  }

  private static Sql file(String name) {
    return Sql.of(new SqlFiles(HourComparison.class, "audit").read(name + ".sql"));
  }
}
