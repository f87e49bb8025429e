package dev.hookline.tables.typed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Parallel;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** The typed tables that a database has. */
public final class TypedTables {
  private static final String COMMENT_PREFIX = "Typed table of Hookline: ";
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY);

  /** A copy of a table has the same comment, but another name. */
  private static final String DEFINITIONS =
      """
      SELECT substring(comment, length({prefix:String}) + 1) AS definition FROM system.tables
      WHERE database = currentDatabase() AND startsWith(name, 'typed_') AND startsWith(comment, {prefix:String})
          AND name = 'typed_' || JSONExtractString(definition, 'name')
      ORDER BY name""";

  /** Takes a map from the stored names of a backup to those of the live table. */
  private static final String RENAMED_UNFIT =
      "if(isNull(unfit), NULL, trim(arrayStringConcat(arrayMap(n -> %s[n], splitByChar(' ', ifNull(unfit, ''))), ' ')))";

  private TypedTables() {}

  /** Returns the tables that the client's user can see, sorted by name. */
  public static List<TypedTable> list(ClickHouseClient client) {
    return client.strings(Sql.of(DEFINITIONS).bind("prefix", COMMENT_PREFIX)).stream()
        .map(TypedTables::parse)
        .toList();
  }

  /** Returns the names of the tables in Hookline's database. */
  public static List<String> storedNames(ClickHouseClient client) {
    return list(client).stream().map(TypedTable::storedName).toList();
  }

  /**
   * Adds the missing rows to all tables. Call it before payloads are removed. A broken table stops
   * no other table.
   *
   * @param partitions the ids of the partitions of {@code normalized_events} to compare
   * @param events an SQL condition for the events that need their rows now
   * @return a message for each table whose statement ClickHouse rejected
   * @throws ClickHouseException if ClickHouse does not respond
   */
  public static List<String> fill(
      ClickHouseClient writer, Collection<String> partitions, Sql events) {
    List<String> failures = new ArrayList<>();
    for (TypedTable table : list(writer)) {
      fill(writer, table, partitions, events).ifPresent(failures::add);
    }
    return failures;
  }

  /** Adds the missing rows to one table, and returns a message if ClickHouse rejects that. */
  public static Optional<String> fill(
      ClickHouseClient writer, TypedTable table, Collection<String> partitions, Sql events) {
    try {
      TypedRowWriter rows = new TypedRowWriter(writer, table);
      Sql fillable =
          Sql.of("(${wanted}) AND ${fillable}")
              .with("wanted", events)
              .with("fillable", new LostRowFinder(writer, table).isFillable());
      Parallel.map(rows.pages(partitions), page -> rows.missingBatches(page, fillable))
          .forEach(batches -> batches.forEach(rows::insert));
      return Optional.empty();
    } catch (ClickHouseException e) {
      if (ClickHouseException.isTransient(e)) {
        throw e;
      }
      return Optional.of(describeFailure(table, e));
    }
  }

  private static String describeFailure(TypedTable table, ClickHouseException cause) {
    return "the typed table %s lacks rows; run 'hookline migrate', or remove this cause: %.300s"
        .formatted(table.name(), cause.getMessage());
  }

  /**
   * Says how the rows of a backup fit into a live table, whose file may have changed since then.
   *
   * @param staged the backup's table, under any name
   * @return SQL on {@code staged} for each column of {@code live} that the definitions decide;
   *     empty unless both are typed tables
   */
  public static Map<String, String> restoredValues(
      ClickHouseClient client, String staged, String live) {
    Optional<TypedTable> backup = definitionOf(client, staged);
    Optional<TypedTable> table = definitionOf(client, live);
    if (backup.isEmpty() || table.isEmpty()) {
      return Map.of();
    }
    List<String> stagedNames = columnsOf(client, staged);
    Map<TypedColumn, TypedColumn> matches =
        ColumnMatcher.match(
            backup.get().columns().stream()
                .filter(column -> stagedNames.contains(column.storedName()))
                .toList(),
            table.get().columns());
    Map<String, String> values = new HashMap<>();
    values.put("other_source", table.get().otherSource(backup.get().rowSource()));
    for (TypedColumn column : table.get().columns()) {
      String none = column.array() ? "[]" : "NULL";
      values.put(
          column.storedName(),
          matches.containsKey(column) ? matches.get(column).storedName() : none);
      String presence = matches.containsKey(column) ? matches.get(column).presenceName() : "";
      values.put(column.presenceName(), stagedNames.contains(presence) ? presence : "false");
    }
    if (stagedNames.contains("unfit")) {
      StringJoiner names = new StringJoiner(", ", "map(", ")").add("'', ''");
      names.add("'%s', '%<s'".formatted(TypedRowWriter.UNFIT_TIME));
      for (String prefix : List.of("", TypedRowWriter.ROUNDED)) {
        matches.forEach(
            (now, then) ->
                names.add(
                    "'%s', '%s'".formatted(prefix + then.storedName(), prefix + now.storedName())));
      }
      values.put("unfit", RENAMED_UNFIT.formatted(names));
    }
    if (stagedNames.contains(ErasedHashes.COLUMN)) {
      values.put(ErasedHashes.COLUMN, ErasedHashes.restored(matches));
    }
    return values;
  }

  private static Optional<TypedTable> definitionOf(ClickHouseClient client, String table) {
    String comments =
        "SELECT comment FROM system.tables WHERE database = currentDatabase() AND name = {table:String}";
    return client.strings(Sql.of(comments).bind("table", table)).stream()
        .filter(comment -> comment.startsWith(COMMENT_PREFIX))
        .map(comment -> parse(comment.substring(COMMENT_PREFIX.length())))
        .findAny();
  }

  /** Returns the definition in a table's comment, if it has one. */
  static Optional<TypedTable> ofComment(String comment) {
    return Optional.of(comment)
        .filter(text -> text.startsWith(COMMENT_PREFIX))
        .map(text -> parse(text.substring(COMMENT_PREFIX.length())));
  }

  static String comment(TypedTable table) {
    return COMMENT_PREFIX + JSON.valueToTree(table);
  }

  /** Returns the names of all columns that the stored table has now. */
  public static List<String> storedColumns(ClickHouseClient client, TypedTable table) {
    return columnsOf(client, table.storedName());
  }

  private static List<String> columnsOf(ClickHouseClient client, String table) {
    String names =
        "SELECT name FROM system.columns WHERE database = currentDatabase() AND table = {table:String}";
    return client.strings(Sql.of(names).bind("table", table));
  }

  private static TypedTable parse(String definition) {
    try {
      return JSON.readValue(definition, TypedTable.class);
    } catch (JsonProcessingException e) {
      throw HooklineException.error("the comment of a typed table is damaged: " + definition, e);
    }
  }
}
