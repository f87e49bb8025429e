package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedViews;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The SQL of a current state. Its table has a row for each object, and merges keep what has the
 * highest {@link RowRank}.
 *
 * <p>Usually that is a whole row, in a ReplacingMergeTree. With partial updates, or a rank that is
 * no number, each column is instead the maximum of tuples of a rank and a value, which costs far
 * more to write.
 */
final class StateSql implements AggregateSql {
  /**
   * FINAL holds a block of each part, so small blocks keep a wide table within the memory limit.
   */
  private static final String VIEW =
      """
      SELECT ${columns} FROM ${state} AS _state FINAL
      WHERE bitAnd(${newest}, 1) = 0 AND NOT ${is_marker} AND (SELECT count() FROM ${state} WHERE ${is_marker}) > 0
      SETTINGS max_block_size = 8192""";

  /**
   * Sorts the rows instead of merging them, so that the audit does not repeat the table's method.
   */
  private static final String COMPARISON =
      """
      SELECT _id AS id, cityHash64(${newest_hashes}) AS fingerprint,
          if(argMax(_clears, _number), 0, 1) AS sign, max(received_at) AS last_received
      FROM (
          SELECT *, row_number() OVER (PARTITION BY _id ORDER BY _rank) AS _number FROM (
              SELECT ${id} AS _id, tuple(${rank}) AS _rank, _clears, received_at, ${hashes} AS _hashes, ${flags} AS _flags
              FROM (${rows}) AS _stored))
      GROUP BY _id
      UNION ALL
      SELECT ${id}, cityHash64(${stored_hashes}), -1, toDateTime64(0, 3, 'UTC') FROM (${stored}) WHERE ${slice}""";

  /** One comparison sorts about this many rows. */
  private static final int SLICE_ROWS = 2_000_000;

  /** The column whose lowest bit shows whether the newest row is a deletion. */
  private static final String NEWEST = "_newest";

  /** The cell with the id, the type and the times of the newest event. */
  private static final String EVENT = "_event";

  /**
   * A stored column, with SQL on the ranked rows.
   *
   * @param isSet whether the row sets the value. Otherwise the value is empty, and loses to all
   *     others
   */
  private record Cell(String name, String value, String isSet) {}

  private final TypedTable table;
  private final String state;
  private final RowRank rank;
  private final boolean isByColumn;
  private final List<Cell> cells = new ArrayList<>();

  StateSql(String database, Aggregate aggregate) {
    this.table = aggregate.input();
    this.state = database + "." + aggregate.storedName();
    this.rank = new RowRank(database, table);
    this.isByColumn = table.state().partial() || !rank.fitsNumber();
    cells.add(
        new Cell(
            EVENT,
            "tuple(" + String.join(", ", TypedViews.eventColumns(table).values()) + ")",
            "true"));
    table.shownColumns().stream()
        .filter(column -> !isKey(column))
        .forEach(column -> cells.add(cell(column)));
  }

  @Override
  public String storedType(String column, String type) {
    if (rank.key().contains(column)) {
      return type.replaceFirst("^Nullable\\((.*)\\)$", "$1");
    }
    return isByColumn
        ? "SimpleAggregateFunction(max, %s)"
            .formatted(type.replace("LowCardinality(String)", "String"))
        : type;
  }

  @Override
  public String engine() {
    return "ENGINE = %s ORDER BY (%s)"
        .formatted(
            isByColumn ? "AggregatingMergeTree" : "ReplacingMergeTree(_rank)",
            String.join(", ", rank.key()));
  }

  @Override
  public String window() {
    return "toStartOfMinute(event_time)";
  }

  @Override
  public Sql rows(Chunk chunk, Sql newRows) {
    List<String> columns = new ArrayList<>(rank.key());
    columns.add("(%s) AS %s".formatted(String.join(", ", newest()), NEWEST));
    if (!isByColumn) {
      columns.add(rank.number() + " AS _rank");
    }
    for (Cell cell : cells) {
      columns.add("(%s) AS %s".formatted(String.join(", ", elements(cell)), cell.name()));
    }

    return Sql.of("SELECT ${columns} FROM (${rows}) AS _stored")
        .with("columns", String.join(", ", columns))
        .with(
            "rows",
            chunk.bind(newRows.equals(ALL_ROWS) ? rank.rowsOfChunk() : rank.rowsToAdd(newRows)));
  }

  @Override
  public String view() {
    StringJoiner columns = new StringJoiner(", ").add("org");
    int position = 1;
    for (String name : TypedViews.eventColumns(table).keySet()) {
      columns.add("tupleElement(%s, %d) AS %s".formatted(valueOf(cells.get(0)), position++, name));
    }
    for (TypedColumn column : table.shownColumns()) {
      columns.add(
          "%s AS `%s`"
              .formatted(isKey(column) ? keyValue(column) : valueOf(cell(column)), column.name()));
    }
    return liveObjects(columns.toString());
  }

  @Override
  public List<Sql> comparisons(ClickHouseClient client) {
    long slices =
        client.one(Sql.of("SELECT count() FROM " + table.storedName()), Long.class) / SLICE_ROWS
            + 1;
    // Adding 0 turns the float -0 into 0, which is the same key.
    String id =
        rank.key().stream()
            .map(column -> column.startsWith("float64_") ? column + " + 0" : column)
            .collect(Collectors.joining(", ", "sipHash64(toString(tuple(", ")))"));
    // The cells that one row sets together share a hash.
    List<List<Cell>> groups =
        table.state().partial() ? cells.stream().map(List::of).toList() : List.of(cells);
    Sql comparison =
        Sql.of(COMPARISON)
            .with("id", id)
            .with("rank", String.join(", ", rank.parts()))
            .with("hashes", hashes(groups, Cell::value))
            .with("flags", groups.stream().map(group -> group.get(0).isSet()).toList().toString())
            .with(
                "newest_hashes",
                IntStream.rangeClosed(1, groups.size())
                    .mapToObj("argMax(_hashes[%d], _number * _flags[%<d])"::formatted)
                    .toList()
                    .toString())
            .with("stored_hashes", hashes(groups, this::valueOf))
            .with("stored", liveObjects("*"));
    return LongStream.range(0, slices)
        .mapToObj(slice -> id + " % " + slices + " = " + slice)
        .map(slice -> comparison.with("slice", slice).with("rows", rank.rowsOf(slice)))
        .toList();
  }

  /** Hides the sorting key if it would lose rows: see docs/read/views.md#filters-on-a-time. */
  private static String keyValue(TypedColumn column) {
    String value = "toNullable(_state." + column.storedName() + ")";
    return column.type().startsWith("DateTime64") ? "identity(" + value + ")" : value;
  }

  private List<String> newest() {
    return isByColumn ? rank.partsUpToTime() : List.of("_clears");
  }

  private String liveObjects(String columns) {
    return Sql.of(VIEW)
        .with("columns", columns)
        .with("state", state)
        .with("is_marker", Aggregate.IS_MARKER)
        .with("newest", last(NEWEST, newest()))
        .text();
  }

  /** A row from a backup that is older than {@code partial} has only its values to go by. */
  private Cell cell(TypedColumn column) {
    String stored = column.storedName();
    return table.state().partial()
        ? new Cell(
            "_" + stored,
            "if(_clears, %s, %s)".formatted(column.array() ? "[]" : "NULL", stored),
            "_clears OR %s OR %s > 0".formatted(column.presenceName(), column.valueCount()))
        : new Cell("_" + stored, stored, "true");
  }

  private List<String> elements(Cell cell) {
    List<String> elements = isByColumn ? rank.parts() : new ArrayList<>();
    if (table.state().partial()) {
      elements.add(0, cell.isSet());
    }
    elements.add(cell.value());
    return elements;
  }

  private String valueOf(Cell cell) {
    return last(cell.name(), elements(cell));
  }

  /** A single element is stored without a tuple. */
  private static String last(String column, List<String> elements) {
    return elements.size() == 1 ? column : column + "." + elements.size();
  }

  private boolean isKey(TypedColumn column) {
    return table.state().key().contains(column.name());
  }

  /** Hashes text, because the hash of a NULL is NULL. */
  private static String hashes(List<List<Cell>> groups, Function<Cell, String> value) {
    return groups.stream()
        .map(
            group ->
                group.stream()
                    .map(value)
                    .collect(Collectors.joining(", ", "cityHash64(toString(tuple(", ")))")))
        .toList()
        .toString();
  }
}
