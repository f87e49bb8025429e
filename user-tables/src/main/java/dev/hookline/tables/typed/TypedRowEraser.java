package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.ErasureScope;
import dev.hookline.tables.aggregate.RollupInputs;
import dev.hookline.tables.typed.TypedRowSearch.Cell;
import dev.hookline.tables.typed.TypedRowSearch.Match;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Erases a person's rows in a typed table. Their texts become NULL, because they can identify the
 * person without the name, as a street address does. A number or a date becomes NULL only if it is
 * an erased value itself. Columns marked {@code keep} stay, with placeholders in their texts.
 * Idempotent.
 *
 * <p>So that no count or sum changes, a column whose values a rollup needs is treated like one
 * marked {@code keep}, and a column that a rollup only counts leaves its {@link ErasedHashes}.
 *
 * <p>A row whose event still has its payload is left alone, so that the two never differ.
 */
public final class TypedRowEraser {
  /** The ids of one mutation must fit into one bound value, which is at most 128 KiB. */
  private static final int MAX_IDS = 1_000;

  private static final Pattern ERASABLE_TYPE = Pattern.compile("String|U?Int|Float|Decimal|Date$");

  private static final String HAS_HASH = "hex(sipHash128(${row_key})) IN {hashes:Array(String)}";

  private static final String ROWS_WITH_TEXTS =
      """
      SELECT DISTINCT hex(sipHash128(${row_key})) AS hash FROM ${table}
      WHERE _partition_id = {partition:String} AND hash > {after:String}
          AND arrayExists(text -> isNotNull(text), arrayConcat(${texts})) AND ${condition}
      ORDER BY hash LIMIT {limit:UInt32}""";

  private static final String HAS_ERASED_PAYLOAD =
      """
      (${row_key}) IN (
          SELECT ${event_key} FROM normalized_events
          WHERE _partition_id = {partition:String} AND ${sources} AND erased)""";

  private static final String EVENTS_WITH_PAYLOAD =
      """
      SELECT hex(sipHash128(${event_key})) AS hash FROM normalized_events
      WHERE _partition_id = {partition:String} AND ${sources} AND hash IN {hashes:Array(String)}
      GROUP BY hash HAVING countIf(erased OR payload.null) = 0""";

  /** A number is named by its {@link Cell}, because ClickHouse keeps the text of a mutation. */
  private static final String IS_CELL =
      "concat(hex(sipHash128(${row_key})), ':', toString(version), ':', toString(i)) IN {cells:Array(String)}";

  /** A constant NULL would only set the flag, and {@code assumeNotNull} would read the number. */
  private static final String WITHOUT_CELLS =
      """
      arrayMap((x, i) -> if(isNull(x) OR ${is_cell}, NULL, if(${is_cell}, defaultValueOfArgumentType(assumeNotNull(x)), assumeNotNull(x))),
          ${values}, arrayEnumerate(${values}))""";

  private final ClickHouseClient writer;
  private final TypedTable table;
  private final String partition;
  private final Runnable beforeChange;
  private final List<TypedColumn> columns;
  private final Set<String> counted;
  private final TypedRowSearch search;

  private TypedRowEraser(
      ClickHouseClient writer, TypedTable table, String partition, Runnable beforeChange) {
    this.writer = writer;
    this.table = table;
    this.partition = partition;
    this.beforeChange = beforeChange;
    RollupInputs rollups = RollupInputs.read(writer, table);
    this.counted = rollups.hashes();
    this.columns =
        TypedTables.storedColumns(writer, table).stream()
            .flatMap(name -> columnStoredAs(table, name).stream())
            .filter(TypedRowEraser::isErasable)
            .map(
                column -> rollups.values().contains(column.storedName()) ? column.asKept() : column)
            .toList();
    this.search = new TypedRowSearch(table, columns);
  }

  /**
   * Returns the eraser of one partition, which runs {@code beforeChange} before each mutation;
   * empty if the table was dropped.
   */
  public static Optional<TypedRowEraser> of(
      ClickHouseClient writer, String storedName, String partition, Runnable beforeChange) {
    return TypedTables.list(writer).stream()
        .filter(table -> table.storedName().equals(storedName))
        .findAny()
        .map(table -> new TypedRowEraser(writer, table, partition, beforeChange));
  }

  /** Returns lines that tell the user what an erasure does to a table. */
  public static List<String> describe(ClickHouseClient writer, TypedTable table) {
    List<String> lines = new ArrayList<>();
    StringJoiner kept = new StringJoiner(", ").add("event_id").add("event_time");
    StringJoiner cleared = new StringJoiner(", ").setEmptyValue("none");
    StringJoiner needed = new StringJoiner(", ");
    StringJoiner hashed = new StringJoiner(", ");
    RollupInputs rollups = RollupInputs.read(writer, table);
    for (TypedColumn column : table.columns()) {
      String name = column.removed() ? column.name() + " (removed)" : column.name();
      if (column.keep() || !column.type().equals("String")) {
        kept.add(name);
      } else if (rollups.values().contains(column.storedName())) {
        needed.add(name);
      } else {
        (rollups.hashes().contains(column.storedName()) ? hashed : cleared).add(name);
      }
    }
    lines.add("In the typed table " + table.name() + ", these columns of such an event");
    lines.add("  stay, with a placeholder or NULL for the strings above: " + kept);
    if (needed.length() > 0) {
      lines.add("  stay likewise, because a rollup needs their values: " + needed);
    }
    if (hashed.length() > 0) {
      lines.add("  become NULL, and leave a hidden hash for a rollup to count: " + hashed);
    }
    lines.add("  become NULL, unless you first give them 'keep: true': " + cleared);
    return lines;
  }

  static boolean isErasable(TypedColumn column) {
    return ERASABLE_TYPE.matcher(column.type()).lookingAt();
  }

  /** Returns the column of a stored name, also for a text that the definition does not have. */
  private static Optional<TypedColumn> columnStoredAs(TypedTable table, String name) {
    TypedColumn text =
        new TypedColumn(
            name,
            List.of(),
            "String",
            name.startsWith("array_"),
            TypedColumn.UTC,
            /* timeFormat= */ "",
            /* keep= */ false,
            /* removed= */ true,
            name,
            /* selection= */ null);
    return table.columns().stream()
        .filter(column -> column.storedName().equals(name))
        .findAny()
        .or(() -> name.matches("(array_)?string_.*") ? Optional.of(text) : Optional.empty());
  }

  /** Clears the texts of the rows whose payload an erasure has removed. */
  public void clearErased() {
    clearTexts(Sql.of(HAS_ERASED_PAYLOAD));
  }

  /** Counts the rows with an erased value, and passes each value that may stay with its column. */
  public long preview(ErasureScope scope, BiConsumer<String, String> remainders) {
    return scope.pages().stream()
        .mapToLong(page -> search.find(scope, page, remainders).size())
        .sum();
  }

  /**
   * Erases the rows that have an erased value, and returns how many have changed. It skips the rows
   * whose event still has its payload, so the events must be erased first.
   *
   * @param warnings gets a line for each column that keeps such a value
   */
  public long erase(ErasureScope scope, Consumer<String> warnings) {
    // A restore can add a row long after the erasure of its event.
    clearErased();
    long changed = 0;
    List<Match> batch = new ArrayList<>();
    for (Sql page : scope.pages()) {
      for (Match match : search.find(scope, page, (value, column) -> {})) {
        batch.add(match);
        if (batch.size() == MAX_IDS) {
          changed += eraseBatch(scope, batch, warnings);
          batch.clear();
        }
      }
    }
    return changed + (batch.isEmpty() ? 0 : eraseBatch(scope, batch, warnings));
  }

  private long eraseBatch(ErasureScope scope, List<Match> batch, Consumer<String> warnings) {
    Set<String> withPayload =
        Set.copyOf(
            writer.strings(complete(Sql.of(EVENTS_WITH_PAYLOAD)).bind("hashes", hashes(batch))));
    List<Match> matches = batch.stream().filter(row -> !withPayload.contains(row.hash())).toList();
    Sql rows = complete(Sql.of(HAS_HASH)).bind("hashes", hashes(matches));
    // The texts go first, because after the other steps nothing shows whose they are.
    long changed = clearTexts(rows);
    changed = Math.max(changed, scope.replaceTexts(rows));
    Map<TypedColumn, List<Cell>> numbers =
        matches.stream()
            .flatMap(row -> row.numbers().stream())
            .collect(Collectors.groupingBy(Cell::column));
    numbers.forEach(
        (column, cells) -> {
          if (column.keep()) {
            warnings.accept(
                "%s.%s will still contain the erased number, because it is a key or a version, has 'keep: true', or a rollup needs its values; only a String can hold a placeholder"
                    .formatted(table.name(), column.name()));
          } else {
            clearNumbers(column, cells.stream().map(Cell::id).toList(), rows);
          }
        });
    return Math.max(changed, matches.stream().filter(Match::losesNumber).count());
  }

  private long clearTexts(Sql condition) {
    List<TypedColumn> texts =
        columns.stream().filter(column -> TypedRowSearch.isText(column) && !column.keep()).toList();
    if (texts.isEmpty()) {
      return 0;
    }
    Sql nextRows =
        complete(Sql.of(ROWS_WITH_TEXTS).with("condition", condition))
            .with(
                "texts",
                texts.stream().map(TypedRowSearch::asArray).collect(Collectors.joining(", ")))
            .bind("limit", MAX_IDS);
    String assignments =
        texts.stream()
            .map(column -> column.storedName() + " = " + withoutText(column))
            .collect(Collectors.joining(", "));
    long changed = 0;
    List<String> hashes = writer.strings(nextRows.bind("after", ""));
    while (!hashes.isEmpty()) {
      clear(texts, Sql.of(assignments), Sql.of(HAS_HASH).bind("hashes", hashes));
      changed += hashes.size();
      hashes = writer.strings(nextRows.bind("after", hashes.get(hashes.size() - 1)));
    }
    return changed;
  }

  private void clearNumbers(TypedColumn column, List<String> cells, Sql rows) {
    Sql assignment =
        Sql.of(column.storedName() + " = " + WITHOUT_CELLS + (column.array() ? "" : "[1]"))
            .with("is_cell", IS_CELL)
            .with("values", TypedRowSearch.asArray(column));
    for (int start = 0; start < cells.size(); start += MAX_IDS) {
      clear(
          List.of(column),
          assignment.bind("cells", cells.subList(start, Math.min(cells.size(), start + MAX_IDS))),
          rows);
    }
  }

  /** The hashes are stored by the same mutation, so a rollup never misses a value. */
  private void clear(List<TypedColumn> cleared, Sql assignments, Sql rows) {
    List<TypedColumn> hashed =
        cleared.stream().filter(column -> counted.contains(column.storedName())).toList();
    Sql all =
        Sql.of(hashed.isEmpty() ? "${cleared}" : ErasedHashes.assignment(hashed) + ", ${cleared}")
            .with("cleared", assignments);
    beforeChange.run();
    new MutationRunner(writer, table.storedName())
        .in(List.of(partition))
        .update(complete(all), complete(rows));
  }

  private Sql complete(Sql statement) {
    return table.complete(statement).bind("partition", partition);
  }

  private static List<String> hashes(List<Match> matches) {
    return matches.stream().map(Match::hash).toList();
  }

  /** An array keeps its length, so that it still pairs up with the other arrays. */
  static String withoutText(TypedColumn column) {
    return column.array()
        ? "arrayMap(text -> nullIf(left(ifNull(text, ''), 0), ''), %s)"
            .formatted(column.storedName())
        : Literals.NULL_TEXT;
  }
}
