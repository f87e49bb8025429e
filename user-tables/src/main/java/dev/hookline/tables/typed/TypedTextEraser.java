package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.Placeholders;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sets the texts of a person's rows in a typed table to NULL, except those marked {@code keep}.
 * Like the payload, they can identify the person without the name, as a street address does.
 * Idempotent.
 */
public final class TypedTextEraser {
  /** The hashes of one mutation must fit into one bound value, which is at most 128 KiB. */
  private static final int MAX_HASHES = 3_000;

  private static final String TEXT_ARRAY = "array_string_";

  private static final String NEXT_ROWS =
      """
      SELECT DISTINCT hex(sipHash128(${row_key})) AS hash FROM ${table}
      WHERE _partition_id = {partition:String} AND hash > {after:String} AND arrayExists(text -> isNotNull(text), ${cleared}) AND ${condition}
      ORDER BY hash LIMIT {limit:UInt32}""";

  private static final String HAS_ERASED_PAYLOAD =
      """
      (${row_key}) IN (
          SELECT ${event_key} FROM normalized_events
          WHERE _partition_id = {partition:String} AND ${sources} AND erased)""";

  /** Each replica runs a mutation by itself, so it must not read another table. */
  private static final String CLEAR =
      """
      ALTER TABLE %s UPDATE %s IN PARTITION ID {partition:String}
      WHERE hex(sipHash128(%s)) IN {hashes:Array(String)} SETTINGS mutations_sync = 2""";

  private final ClickHouseClient writer;
  private final TypedTable table;

  public TypedTextEraser(ClickHouseClient writer, TypedTable table) {
    this.writer = writer;
    this.table = table;
  }

  /** Clears the rows whose payload an erasure has removed. */
  public void clearErased(String partition) {
    clear(
        partition,
        Sql.of(HAS_ERASED_PAYLOAD)
            .with("event_key", table.eventKey())
            .with("sources", table.sourceCondition()));
  }

  /** Clears the rows that have a placeholder. Their payload may have expired before the erasure. */
  public void clearNamed(String partition) {
    String hasPlaceholder =
        "arrayExists(text -> match(ifNull(text, ''), {placeholder:String}), ${texts})";
    clear(partition, Sql.of(hasPlaceholder).bind("placeholder", Placeholders.ANY.pattern()));
  }

  private void clear(String partition, Sql condition) {
    List<String> texts =
        TypedTables.storedColumns(writer, table).stream()
            .filter(name -> name.startsWith("string_") || name.startsWith(TEXT_ARRAY))
            .toList();
    List<String> kept =
        table.columns().stream().filter(TypedColumn::keep).map(TypedColumn::storedName).toList();
    List<String> cleared = texts.stream().filter(name -> !kept.contains(name)).toList();
    if (cleared.isEmpty()) {
      return;
    }
    Sql nextRows =
        Sql.of(NEXT_ROWS)
            .with("condition", condition)
            .with("table", table.storedName())
            .with("row_key", table.rowKey())
            .with("texts", allTexts(texts))
            .with("cleared", allTexts(cleared))
            .bind("partition", partition)
            .bind("limit", MAX_HASHES);
    String assignments =
        cleared.stream()
            .map(name -> name + " = " + withoutText(name))
            .collect(Collectors.joining(", "));
    Sql mutation =
        Sql.of(CLEAR.formatted(table.storedName(), assignments, table.rowKey()))
            .bind("partition", partition);
    List<String> hashes = writer.strings(nextRows.bind("after", ""));
    while (!hashes.isEmpty()) {
      Replicas.mutate(
          writer.withTimeout(Duration.ofHours(1)),
          table.storedName(),
          mutation.bind("hashes", hashes));
      hashes = writer.strings(nextRows.bind("after", hashes.get(hashes.size() - 1)));
    }
  }

  /** Returns SQL for one array with all texts of these columns. */
  private static String allTexts(List<String> columns) {
    return columns.stream()
        .map(name -> name.startsWith(TEXT_ARRAY) ? name : "[" + name + "]")
        .collect(Collectors.joining(", ", "arrayConcat(", ")"));
  }

  /** An array keeps its length, so that it still pairs up with the other arrays. */
  private static String withoutText(String column) {
    return column.startsWith(TEXT_ARRAY)
        ? "arrayMap(text -> nullIf(left(ifNull(text, ''), 0), ''), %s)".formatted(column)
        : Literals.NULL_TEXT;
  }
}
