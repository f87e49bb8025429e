package dev.hookline.chaos.tables;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.chaos.checker.AggregatesAgree;
import dev.hookline.chaos.checker.Tables;
import dev.hookline.chaos.checker.Tables.EventRow;
import dev.hookline.chaos.checker.Tables.LedgerRow;
import dev.hookline.chaos.checker.Tables.PersonCell;
import dev.hookline.chaos.checker.Tables.RejectedRow;
import dev.hookline.chaos.checker.Tables.TypeCell;
import dev.hookline.chaos.checker.Tables.TypeCount;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads the tables and views that the checkers need. The job must have caught up. */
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

  /** A pseudo-metric: the number of rows of an hour, if the hour has several. */
  static final String ROWS = "rows";

  private static final Sql EVENTS =
      Sql.of(
          """
          SELECT concat(org, ':', source, ':', event_id), event_type, content_hash,
            ifNull(lower(hex(SHA256(payload))), ''), payload_size, toUnixTimestamp64Milli(event_time),
            toUnixTimestamp64Milli(received_at), late, toString(ingest_block)
          FROM {table:Identifier}""");
  private static final Sql LEDGER =
      Sql.of("SELECT toString(ingest_block), identity FROM chaos_ledger");
  private static final Sql HOURS =
      Sql.of(
          """
          SELECT org, source, person_id, toUnixTimestamp64Milli(hour), %s
          FROM {table:Identifier}"""
              .formatted(String.join(", ", AMOUNTS)));
  private static final Sql AVERAGES =
      Sql.of(
          """
          SELECT org, source, person_id, toUnixTimestamp64Milli(hour), review_latency_avg_ms,
            review_latency_avg_ms IS NULL
          FROM v_employee_metrics_hourly""");
  private static final Sql EVENTS_BY_HOUR =
      Sql.of(
          """
          SELECT org, source, event_type, toUnixTimestamp64Milli(hour), events, payload_size_avg
          FROM v_events_by_hour""");
  private static final Sql REJECTS =
      Sql.of(
          """
          SELECT concat(org, ':', source, ':', event_id), reason, content_hash,
            toUnixTimestamp64Milli(received_at)
          FROM v_rejected_events""");

  private final ClickHouseClient clickHouse;

  /** Creates a reader for the client's database. */
  public TablesReader(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /** Reads all tables, each with its own query. */
  public Tables read() {
    return new Tables(
        events("normalized_events"),
        events("v_events_with_payloads"),
        ledger(),
        hours("v_employee_metrics_hourly"),
        hours("internal_employee_windows"),
        averages(),
        eventsByHour(),
        rejected());
  }

  private List<EventRow> events(String table) {
    return list(
        EVENTS.bind("table", table),
        row ->
            new EventRow(
                row.get(0).textValue(),
                row.get(1).textValue(),
                row.get(2).textValue(),
                row.get(3).textValue(),
                row.get(4).asLong(),
                row.get(5).asLong(),
                row.get(6).asLong(),
                row.get(7).asInt() == 1,
                row.get(8).textValue()));
  }

  private List<LedgerRow> ledger() {
    return list(LEDGER, row -> new LedgerRow(row.get(0).textValue(), row.get(1).textValue()));
  }

  /**
   * If a person's hour has two rows, the result has an extra cell {@link #ROWS}. Otherwise two rows
   * whose amounts add up to the right ones would pass.
   */
  private Map<PersonCell, Long> hours(String view) {
    Map<PersonCell, Long> cells = new HashMap<>();
    Map<PersonCell, Long> rows = new HashMap<>();
    clickHouse.rows(
        HOURS.bind("table", view),
        row -> {
          rows.merge(personCell(row, ROWS), 1L, Long::sum);
          for (int i = 0; i < AMOUNTS.size(); i++) {
            long amount = row.get(4 + i).asLong();
            if (amount != 0) {
              cells.merge(personCell(row, AMOUNTS.get(i)), amount, Long::sum);
            }
          }
        });
    rows.values().removeIf(count -> count == 1);
    cells.putAll(rows);
    return cells;
  }

  private static PersonCell personCell(JsonNode row, String metric) {
    return new PersonCell(
        row.get(0).textValue(),
        row.get(1).textValue(),
        row.get(2).textValue(),
        row.get(3).asLong(),
        metric);
  }

  /**
   * Two invalid averages are returned as infinity, which equals no expected average: a value that
   * JSON cannot represent (a count of 0 must give NULL), and the average of a cell with two rows.
   */
  private Map<PersonCell, Double> averages() {
    Map<PersonCell, Double> cells = new HashMap<>();
    clickHouse.rows(
        AVERAGES,
        row -> {
          PersonCell cell = personCell(row, AggregatesAgree.AVERAGE);
          double average = row.get(5).asInt() == 1 ? Double.NaN : finite(row.get(4));
          cells.merge(cell, average, (first, second) -> Double.POSITIVE_INFINITY);
        });
    return cells;
  }

  private static double finite(JsonNode number) {
    return number.isNumber() ? number.asDouble() : Double.POSITIVE_INFINITY;
  }

  private Map<TypeCell, TypeCount> eventsByHour() {
    Map<TypeCell, TypeCount> cells = new HashMap<>();
    clickHouse.rows(
        EVENTS_BY_HOUR,
        row -> {
          TypeCell cell =
              new TypeCell(
                  row.get(0).textValue(),
                  row.get(1).textValue(),
                  row.get(2).textValue(),
                  row.get(3).asLong());
          double average = row.get(5).isNull() ? Double.NaN : row.get(5).asDouble();
          cells.merge(cell, new TypeCount(row.get(4).asLong(), average), TablesReader::twoRows);
        });
    return cells;
  }

  /** Sets an infinite average, so that two rows with the right total count do not pass. */
  private static TypeCount twoRows(TypeCount first, TypeCount second) {
    return new TypeCount(first.events() + second.events(), Double.POSITIVE_INFINITY);
  }

  private List<RejectedRow> rejected() {
    return list(
        REJECTS,
        row ->
            new RejectedRow(
                row.get(0).textValue(),
                row.get(1).textValue(),
                row.get(2).textValue(),
                row.get(3).asLong()));
  }

  private <T> List<T> list(Sql query, Function<JsonNode, T> mapper) {
    List<T> rows = new ArrayList<>();
    clickHouse.rows(query, row -> rows.add(mapper.apply(row)));
    return rows;
  }
}
