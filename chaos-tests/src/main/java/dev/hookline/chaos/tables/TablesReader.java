package dev.hookline.chaos.tables;

import static java.util.Objects.requireNonNullElse;

import dev.hookline.chaos.checker.AggregatesAgree;
import dev.hookline.chaos.checker.TableContents;
import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.LedgerRow;
import dev.hookline.chaos.checker.TableContents.PersonCell;
import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tables and views that the checkers need. Call it only after the job has caught up with
 * Kafka.
 */
public final class TablesReader {

  private static final List<String> AMOUNTS =
      List.of(
          "pr_opened",
          "pr_merged",
          "pr_closed_unmerged",
          "reviews",
          "review_comments",
          "review_latency_ms",
          "review_latency_count",
          "issues_created",
          "issues_resolved",
          "events");

  /**
   * The name of a pseudo-metric that reports duplicate rows. Its value is the number of rows for a
   * person and hour, and it is present only if there is more than one.
   */
  static final String ROWS = "rows";

  private static final Sql EVENTS =
      Sql.of(
          """
          SELECT concat(org, ':', source, ':', event_id) AS identity, event_type, content_hash,
            ifNull(lower(hex(SHA256(payload))), '') AS payload_hash, payload_size,
            toUnixTimestamp64Milli(event_time) AS event_time_millis,
            toUnixTimestamp64Milli(received_at) AS received_at_millis, late, ingest_block
          FROM {table:Identifier}""");

  private static final Sql LEDGER = Sql.of("SELECT ingest_block, identity FROM chaos_ledger");

  private static final Sql HOURS =
      Sql.of(
              """
          SELECT org, source, person_id, hour, mapFromArrays({metrics:Array(String)}, CAST([%s], 'Array(Int64)')) AS amounts
          FROM {table:Identifier}"""
                  .formatted(String.join(", ", AMOUNTS)))
          .bind("metrics", AMOUNTS);

  private static final Sql AVERAGES =
      Sql.of(
          """
          SELECT org, source, person_id, hour, review_latency_avg_ms AS average, average IS NULL AS is_null
          FROM v_employee_metrics_hourly""");

  private static final Sql EVENTS_BY_HOUR =
      Sql.of(
          "SELECT org, source, event_type, hour, events, payload_size_avg FROM v_events_by_hour");

  private static final Sql REJECTS =
      Sql.of(
          """
          SELECT concat(org, ':', source, ':', event_id) AS identity, reason, content_hash,
            toUnixTimestamp64Milli(received_at) AS received_millis
          FROM v_rejected_events""");

  private record HourRow(
      String org, String source, String personId, Instant hour, Map<String, Long> amounts) {
    PersonCell cell(String metric) {
      return new PersonCell(org, source, personId, hour.toEpochMilli(), metric);
    }
  }

  private record AverageRow(
      String org,
      String source,
      String personId,
      Instant hour,
      @Nullable Double average,
      boolean isNull) {
    PersonCell cell() {
      return new PersonCell(org, source, personId, hour.toEpochMilli(), AggregatesAgree.AVERAGE);
    }
  }

  private record TypeRow(
      String org,
      String source,
      String eventType,
      Instant hour,
      long events,
      @Nullable Double payloadSizeAvg) {
    TypeCell cell() {
      return new TypeCell(org, source, eventType, hour.toEpochMilli());
    }
  }

  private final ClickHouseClient clickHouse;

  public TablesReader(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /** Reads the tables and views with one query each, so the result is not an atomic snapshot. */
  public TableContents read() {
    return new TableContents(
        clickHouse.list(EVENTS.bind("table", "normalized_events"), EventRow.class),
        clickHouse.list(EVENTS.bind("table", "v_events_with_payloads"), EventRow.class),
        clickHouse.list(LEDGER, LedgerRow.class),
        hours("v_employee_metrics_hourly"),
        hours("internal_employee_windows"),
        averages(),
        eventsByHour(),
        clickHouse.list(REJECTS, RejectedRow.class));
  }

  /**
   * Reads the non-zero hourly amounts of a view. If a person's hour has several rows, the result
   * has an extra {@link #ROWS} entry, because two rows that add up to the right amounts would
   * otherwise pass the check.
   */
  private Map<PersonCell, Long> hours(String view) {
    Map<PersonCell, Long> cells = new HashMap<>();
    Map<PersonCell, Long> rows = new HashMap<>();
    for (HourRow row : clickHouse.list(HOURS.bind("table", view), HourRow.class)) {
      rows.merge(row.cell(ROWS), 1L, Long::sum);
      row.amounts().values().removeIf(amount -> amount == 0);
      row.amounts().forEach((metric, amount) -> cells.merge(row.cell(metric), amount, Long::sum));
    }
    rows.values().removeIf(count -> count == 1);
    cells.putAll(rows);
    return cells;
  }

  /**
   * Reads the average review latency for each person and hour, with NaN for NULL. To fail the
   * check, it returns infinity if the view has several rows for a person and hour, or if the
   * average is not a finite number.
   */
  private Map<PersonCell, Double> averages() {
    Map<PersonCell, Double> cells = new HashMap<>();
    for (AverageRow row : clickHouse.list(AVERAGES, AverageRow.class)) {
      double average =
          row.isNull() ? Double.NaN : requireNonNullElse(row.average(), Double.POSITIVE_INFINITY);
      cells.merge(row.cell(), average, (first, second) -> Double.POSITIVE_INFINITY);
    }
    return cells;
  }

  private Map<TypeCell, TypeCount> eventsByHour() {
    Map<TypeCell, TypeCount> cells = new HashMap<>();
    for (TypeRow row : clickHouse.list(EVENTS_BY_HOUR, TypeRow.class)) {
      double average = requireNonNullElse(row.payloadSizeAvg(), Double.NaN);
      cells.merge(row.cell(), new TypeCount(row.events(), average), TablesReader::twoRows);
    }
    return cells;
  }

  /**
   * Merges two rows with the same key. The average is set to infinity, so that the check fails even
   * if the total count is right.
   */
  private static TypeCount twoRows(TypeCount first, TypeCount second) {
    return new TypeCount(first.events() + second.events(), Double.POSITIVE_INFINITY);
  }
}
