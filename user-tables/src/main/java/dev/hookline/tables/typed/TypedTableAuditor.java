package dev.hookline.tables.typed;

import dev.hookline.clients.Numbers;
import dev.hookline.clients.Parallel;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.Placeholders;
import dev.hookline.tables.TableComparison;
import dev.hookline.tables.TableComparison.Scope;
import dev.hookline.tables.typed.TypedRowWriter.Batch;
import dev.hookline.tables.typed.TypedRowWriter.Page;
import dev.hookline.tables.typed.TypedRowWriter.WrongValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Compares one typed table with the events, one partition at a time, and corrects its values. */
public final class TypedTableAuditor {

  private static final String IS_RECEIVED = "received_at < {before:DateTime64(3, 'UTC')}";

  private static final String PARTITIONS =
      """
      SELECT DISTINCT _partition_id FROM ${events} WHERE ${in_scope}
      UNION DISTINCT SELECT DISTINCT _partition_id FROM ${table} WHERE {is_full:Bool}""";

  /** An event with a payload needs a row of this revision. The keys spill to ClickHouse's disk. */
  private static final String COUNT_ROWS =
      """
      SELECT sum(is_due) AS rows,
          countIf(is_due AND (copies = 0 OR stored < needed) AS is_missing) AS missing, anyIf(id, is_missing) AS missing_id,
          sumIf(copies - has_event, is_received AND copies > has_event AS is_surplus) AS surplus, anyIf(id, is_surplus) AS surplus_id
      FROM (
          SELECT any(event_id) AS id, max(is_event) AS has_event, max(${is_received}) AS is_received,
              max(is_event AND ${is_received}) AS is_due, countIf(NOT is_event) AS copies,
              maxIf(revision, is_event) AS needed, maxIf(revision, NOT is_event) AS stored
          FROM (
              SELECT sipHash128(${event_key}) AS key, event_id, received_at, 1 AS is_event, bitShiftRight(${version}, 64) AS revision
              FROM ${scoped_events}
              UNION ALL
              SELECT sipHash128(${row_key}), event_id, received_at, 0, bitShiftRight(version, 64) FROM ${table} FINAL
              WHERE _partition_id = {partition:String} AND ${types} AND ${scoped_rows})
          GROUP BY key)
      SETTINGS max_bytes_before_external_group_by = 500000000, max_block_size = 65536""";

  private static final String SCOPED_EVENTS =
      "${events} AND _partition_id = {partition:String} WHERE ${in_scope}";
  private static final String HAS_SCOPED_EVENT =
      "(${row_key}) IN (SELECT ${event_key} FROM ${scoped_events})";

  /** An erasure clears the texts of an erased event's row, and of any row with a placeholder. */
  private static final String IS_VERIFIABLE =
      "${page} AND ${in_scope} AND NOT erased WHERE NOT match(payload, {placeholder:String})";

  private record Counts(
      long rows, long missing, String missingId, long surplus, String surplusId) {}

  private final ClickHouseClient client;
  private final TypedTable table;
  private final Scope scope;
  private final TypedRowWriter rows;

  /** Creates an instance. Only {@link #correctValues} needs more than the auditor's client. */
  public TypedTableAuditor(ClickHouseClient client, TypedTable table, Scope scope) {
    this.client = client;
    this.table = table;
    this.scope = scope;
    this.rows = new TypedRowWriter(client, table);
  }

  /** Checks that each event has exactly one row. It reads no payload. */
  public TableComparison compareRows() {
    TableComparison result = TableComparison.NONE;
    for (String partition : partitions()) {
      Counts counts = client.one(complete(COUNT_ROWS).bind("partition", partition), Counts.class);
      long surplus = scope.partitionsWithLoss().contains(partition) ? 0 : counts.surplus();
      List<String> examples = new ArrayList<>();
      if (counts.missing() > 0) {
        examples.add(
            example(counts.missing(), "missing", partition, counts.missingId())
                + "if 'hookline status' names no cause, run 'hookline rebuild'");
      }
      if (surplus > 0) {
        examples.add(
            example(surplus, "surplus", partition, counts.surplusId())
                + "see docs/reference/tables.md#rows-without-an-event");
      }
      result = result.plus(new TableComparison(counts.rows(), counts.missing(), surplus, examples));
    }
    return result;
  }

  /** Compares the values of the existing rows with the payloads that still exist. */
  public TableComparison compareValues() {
    return findWrongValues(batch -> {});
  }

  /** Writes the rows with wrong values again, and returns them. */
  public TableComparison correctValues() {
    return findWrongValues(rows::insert);
  }

  private TableComparison findWrongValues(Consumer<Batch> withWrongValues) {
    List<Page> pages = rows.pages(partitions(), scope.events().orElse(Sql.of("true")));
    return Parallel.map(pages, page -> findWrongValues(page, withWrongValues)).stream()
        .reduce(TableComparison.NONE, TableComparison::plus);
  }

  private TableComparison findWrongValues(Page page, Consumer<Batch> withWrongValues) {
    TableComparison result = TableComparison.NONE;
    Sql events =
        complete(IS_VERIFIABLE)
            .with("page", TypedRowWriter.inPage(page))
            .bind("placeholder", Placeholders.ANY.pattern());
    for (Batch batch : rows.batches(events)) {
      WrongValues wrong = rows.findWrongValues(page, batch);
      if (wrong.rows() > 0) {
        withWrongValues.accept(batch);
        String example =
            example(wrong.rows(), "wrong", page.partition(), wrong.example())
                + "run 'hookline rebuild'";
        result = result.plus(new TableComparison(0, 0, wrong.rows(), List.of(example)));
      }
    }
    return result;
  }

  private List<String> partitions() {
    return client.strings(complete(PARTITIONS).bind("is_full", scope.events().isEmpty()));
  }

  private String example(long count, String kind, String partition, String eventId) {
    return "%s_own.%s has %s in partition %s, for example of the event %s; "
        .formatted(
            client.database(),
            table.name(),
            Numbers.count(count, kind + " row"),
            partition,
            eventId);
  }

  private Sql complete(String statement) {
    return rows.complete(
            Sql.of(statement)
                .with("scoped_rows", scope.events().isEmpty() ? "true" : HAS_SCOPED_EVENT)
                .with("scoped_events", SCOPED_EVENTS)
                .with("in_scope", scope.events().orElse(Sql.of("true")))
                .with("is_received", IS_RECEIVED))
        .bind("before", scope.receivedBefore());
  }
}
