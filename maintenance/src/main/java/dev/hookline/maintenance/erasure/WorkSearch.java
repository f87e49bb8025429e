package dev.hookline.maintenance.erasure;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.SqlQuotes;
import dev.hookline.maintenance.table.MergeTreeTable.Column;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.schema.objects.RowBinary;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the erased strings in the {@link WorkDatabase}, in columns of any type and in the literals
 * of definitions. It changes nothing.
 */
final class WorkSearch {

  /** The states of {@code uniq} hold only hashes, whose bytes can spell a short name by chance. */
  private static final Sql COLUMNS =
      Sql.of(
          """
          SELECT table, name, type FROM system.columns
          WHERE database = currentDatabase() AND default_kind NOT IN ('ALIAS', 'EPHEMERAL')
              AND match(type, 'String|JSON|Dynamic') AND NOT match(type, '^AggregateFunction.uniq[^M,]*,')
              AND table IN (SELECT name FROM system.tables WHERE database = currentDatabase() AND endsWith(engine, 'MergeTree'))
          ORDER BY table, name""");

  /** The strings are also taken singly, because the scrubber keeps the keys of an object. */
  private static final String STRINGS =
      """
      arrayPushBack(extractAll(toValidUTF8(toJSONString(%s)) AS erase_json, '"((?:[^"\\\\\\\\]|\\\\\\\\.)*)"'), erase_json)""";

  private static final String TEXTS =
      """
      SELECT CAST(ifNull(arrayJoin(%s), '') AS String) FROM %s
      SETTINGS apply_deleted_mask = 0, output_format_json_named_tuples_as_objects = 0, max_threads = 2""";

  private static final Sql LITERALS =
      Sql.of(
              "SELECT name, arrayJoin(extractAll(create_table_query, {literal:String})) AS text FROM system.tables WHERE database = currentDatabase()")
          .bind("literal", "'((?:[^'\\\\]|\\\\.)*)'");

  private record Stored(String table, String name, String type) {}

  private final ClickHouseClient work;
  private final Scrubber scrubber;

  WorkSearch(ClickHouseClient work, Scrubber scrubber) {
    this.work = work.withTimeout(PartitionMutation.MUTATION_TIMEOUT);
    this.scrubber = scrubber;
  }

  /**
   * Returns each place that has an erased string, or that cannot be read.
   *
   * @param skipped columns, each as {@code table.column}
   */
  List<String> find(Set<String> skipped) {
    Set<String> places = new LinkedHashSet<>();
    work.forEachRow(
        LITERALS,
        row -> {
          if (isErased(row.path("text").asText(), FieldRole.TEXT)) {
            places.add("the definition of " + row.path("name").asText());
          }
        });
    TableFailures failures = new TableFailures();
    for (Stored stored : work.list(COLUMNS, Stored.class)) {
      String place = stored.table() + "." + stored.name();
      Column column = new Column(stored.name(), stored.type(), /* isKey= */ false);
      if (!skipped.contains(place) && !SweptRows.isIdentity(column)) {
        failures.attempt(
            stored.table(), () -> search(stored.table(), column, () -> places.add(place)));
      }
    }
    places.addAll(failures.messages());
    return List.copyOf(places);
  }

  private void search(String table, Column column, Runnable found) {
    // The result of a state can lack strings that it holds, and its bytes can obscure them.
    String value =
        column.type().startsWith("AggregateFunction") ? "(%1$s, finalizeAggregation(%1$s))" : "%s";
    String texts = SweptRows.isText(column) ? "flatten([%s])" : STRINGS.formatted(value);
    FieldRole role = FieldRole.ofColumn(column.name());
    work.binaryRows(
        Sql.of(TEXTS.formatted(texts.formatted(column.quoted()), SqlQuotes.identifier(table))),
        in -> {
          if (isErased(RowBinary.readString(in), role)) {
            found.run();
          }
        });
  }

  private boolean isErased(String text, FieldRole role) {
    return !scrubber.scrub(text, role).equals(text);
  }
}
