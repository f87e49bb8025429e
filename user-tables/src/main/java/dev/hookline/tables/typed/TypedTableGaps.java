package dev.hookline.tables.typed;

import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableNote.Kind;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Finds what a filled table lacks, which usually means that its file has a mistake. */
final class TypedTableGaps {

  private static final String COUNTS =
      """
      SELECT count() AS rows, groupUniqArray(${source}) AS sources, countIf(${has_key}) AS rows_with_key, [${values}] AS value_counts
      FROM ${table} FINAL WHERE ${types} SETTINGS do_not_merge_across_partitions_select_final = 1""";

  private record Counts(
      long rows, List<String> sources, long rowsWithKey, List<Long> valueCounts) {}

  private TypedTableGaps() {}

  /** Reports a sentence for each gap. */
  static void describe(ClickHouseClient client, TypedTable table, BiConsumer<Kind, String> gaps) {
    List<TypedColumn> columns = table.shownColumns();
    Counts counts = client.one(counts(table), Counts.class);
    for (String source : table.sources()) {
      if (!counts.sources().contains(source)) {
        gaps.accept(
            Kind.NO_EVENTS,
            "it has no row of %s yet, because v_events has no such event%s"
                .formatted(source, table.types().isEmpty() ? "" : " with a type in 'types'"));
      }
    }
    List<String> empty =
        IntStream.range(0, columns.size())
            .filter(i -> counts.rows() > 0 && counts.valueCounts().get(i) == 0)
            .mapToObj(i -> columns.get(i).name())
            .toList();
    if (!empty.isEmpty()) {
      gaps.accept(
          Kind.INFO,
          "no value in any row yet; if you expect one, check the path and the type: "
              + String.join(", ", empty));
    }
    MissingValues missing = new MissingValueTracker(client, table).readAll();
    if (!missing.unfitColumns().isEmpty()) {
      gaps.accept(
          Kind.INFO,
          "NULL where a value does not fit the type: " + String.join(", ", missing.unfitColumns()));
    }
    if (!missing.roundedColumns().isEmpty()) {
      gaps.accept(
          Kind.INFO,
          "rounded where a value has more decimal places than the type: "
              + String.join(", ", missing.roundedColumns()));
    }
    if (counts.rowsWithKey() < counts.rows()) {
      gaps.accept(
          Kind.INFO,
          "%s%s leaves out %s without a key"
              .formatted(
                  table.name(),
                  TypedTable.CURRENT,
                  Numbers.count(counts.rows() - counts.rowsWithKey(), "row")));
    }
  }

  private static Sql counts(TypedTable table) {
    StringJoiner hasKey = new StringJoiner(" AND ").add("true");
    table.state().key().forEach(name -> hasKey.add(table.shownColumn(name).valueCount()));
    StringJoiner values = new StringJoiner(", ");
    table.shownColumns().forEach(column -> values.add("sum(" + column.valueCount() + ")"));
    return table
        .complete(Sql.of(COUNTS))
        .with("source", table.rowSource())
        .with("has_key", hasKey.toString())
        .with("values", values.toString());
  }
}
