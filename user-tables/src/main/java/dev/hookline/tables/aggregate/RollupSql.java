package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.typed.TypedViews;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The SQL of a rollup. One row holds all groups of an organisation's window, and is always computed
 * from all events of that window. Its version is the number of these events, so a refresh that read
 * older data loses, whatever the clocks say.
 */
final class RollupSql implements AggregateSql {
  /** A window with more groups is stored without any. */
  static final int MAX_GROUPS = 10_000;

  static final Map<String, String> WINDOW_FUNCTIONS =
      Map.of("1min", "toStartOfMinute", "1h", "toStartOfHour", "1d", "toStartOfDay");

  /**
   * The user's expressions run in this view, with the rights and limits of a derived table.
   *
   * <p>The checksum ties the stored values to the rows from which they were computed. The audit
   * cannot compare the values themselves, because a sum of floats or a quantile depends on the
   * order of the rows. It hashes no text, because that depends on the session's settings.
   *
   * <p>{@code identity} keeps the user's condition from the sorting key, which could lose rows.
   */
  private static final String CREATE_QUERY =
      """
      CREATE OR REPLACE VIEW ${query} DEFINER = hookline_tables SQL SECURITY DEFINER AS ${guard}
      SELECT org, _start AS window_start, sum(_events) AS events, max(_last_received) AS last_received,
          arrayResize(groupArray(${max_groups})(_group), if(count() > ${max_groups}, 0, count())) AS groups,
          sum(_input_hash) + ${hash_of_groups} AS checksum
      FROM (
          SELECT org, _start, count() AS _events, max(_received_at) AS _last_received,
              sum(cityHash64(tuple(${inputs}))) AS _input_hash, tuple(%s) AS _group
          FROM (SELECT *, ${window} AS _start FROM (%s) WHERE ${may_be_in_chunk} AND ${in_chunk})
          WHERE identity(%s) GROUP BY ${keys})
      GROUP BY org, _start""";

  private static final String IN_CHUNK =
      """
      org IN {orgs:Array(String)} AND %s BETWEEN {first:UInt32} AND {last:UInt32}
      AND (empty({windows:Array(UInt32)}) OR %<s IN {windows:Array(UInt32)})""";

  private static final String VIEW =
      """
      SELECT org, window_start, ${columns}
      FROM (SELECT org, window_start, groups AS _groups FROM ${rollup} FINAL
          WHERE NOT ${is_marker} AND (SELECT count() FROM ${rollup} WHERE ${is_marker}) > 0)
      LEFT ARRAY JOIN _groups AS _group, arrayEnumerate(_groups) AS _position
      WHERE NOT throwIf(_position = 0, 'A window of this rollup has more than ${max_groups} groups; see hookline status')""";

  private static final String COMPARISON =
      """
      SELECT sipHash64(org, window_start) AS id, cityHash64(events, checksum - ${hash_of_groups}) AS fingerprint, sign, last_received
      FROM (
          SELECT *, 1 AS sign FROM (${rows})
          UNION ALL
          SELECT *, -1 FROM ${rollup} FINAL WHERE ${in_chunk} AND (SELECT count() FROM ${rollup} WHERE ${is_marker}) > 0)""";

  private static final String ALL_WINDOWS =
      """
      SELECT org, toUInt32(${window}) AS start FROM ${table}
      UNION ALL SELECT org, toUInt32(window_start) FROM ${rollup} WHERE NOT ${is_marker}""";

  private final String database;
  private final Aggregate aggregate;
  private final Rollup rollup;

  RollupSql(String database, Aggregate aggregate, Rollup rollup) {
    this.database = database;
    this.aggregate = aggregate;
    this.rollup = rollup;
  }

  /** Returns the statement that creates the view from which {@link #rows} selects. */
  String createQuery() {
    List<String> groupBy = rollup.groupBy().stream().map("`%s`"::formatted).toList();
    String values =
        Stream.concat(groupBy.stream(), rollup.measures().stream().map(Rollup.Measure::expression))
            .collect(Collectors.joining(", "));
    // ClickHouse analyses the view in each refresh, which takes longer with each column.
    Map<String, String> columns = TypedViews.columns(aggregate.input());
    columns.keySet().retainAll(List.of(("event_time " + values + rollup.where()).split("\\W+")));
    String inputs = "`" + String.join("`, `", columns.keySet()) + "`";
    columns.put("_received_at", "_stored.received_at");
    Sql template =
        Sql.of(CREATE_QUERY)
            .with("guard", TypedViews.GUARD)
            .with("inputs", inputs)
            .with(
                "keys",
                Stream.concat(Stream.of("org", "_start"), groupBy.stream())
                    .collect(Collectors.joining(", ")))
            // The key prunes only by the plain function, and the skip index only by the column.
            .with(
                "may_be_in_chunk",
                "(%s AND event_time >= toDateTime64({first:UInt32}, 3) OR event_time < '1970-02-01')"
                    .formatted(IN_CHUNK.formatted(plainWindow())))
            .with("in_chunk", IN_CHUNK.formatted("_start"));
    // The user's texts come last and in one pass, because they may look like a placeholder.
    return complete(template)
        .text()
        .formatted(values, TypedViews.events(database, aggregate.input(), columns), rollup.where());
  }

  @Override
  public String storedType(String column, String type) {
    return type;
  }

  @Override
  public String engine() {
    return "ENGINE = ReplacingMergeTree(events) ORDER BY (org, window_start)";
  }

  /** A window that starts before 1970, as the first day does in most zones, would wrap to 2106. */
  @Override
  public String window() {
    return "toDateTime(if(%s > event_time, 0, toUInt32(%<s)), %s)"
        .formatted(plainWindow(), Literals.of(rollup.timeZone()));
  }

  @Override
  public Sql rows(Chunk chunk, Sql newRows) {
    return complete(
        Sql.of(
            "SELECT * FROM ${query}(orgs = %s, first = %d, last = %d, windows = %s)"
                .formatted(
                    Literals.of(chunk.orgs()), chunk.first(), chunk.last(), chunk.windows())));
  }

  @Override
  public String view() {
    List<String> names = new ArrayList<>(rollup.groupBy());
    rollup.measures().forEach(measure -> names.add(measure.name()));
    StringJoiner columns = new StringJoiner(", ");
    names.forEach(
        name -> columns.add("_group.%d AS `%s`".formatted(names.indexOf(name) + 1, name)));
    return complete(Sql.of(VIEW).with("columns", columns.toString())).text();
  }

  @Override
  public List<Sql> comparisons(ClickHouseClient client) {
    Sql comparison =
        complete(Sql.of(COMPARISON).with("in_chunk", IN_CHUNK.formatted("window_start")));
    return Chunk.plan(client, complete(Sql.of(ALL_WINDOWS))).stream()
        .map(chunk -> chunk.bind(comparison.with("rows", rows(chunk, ALL_ROWS))))
        .toList();
  }

  private String plainWindow() {
    return "%s(event_time, %s)"
        .formatted(WINDOW_FUNCTIONS.get(rollup.window()), Literals.of(rollup.timeZone()));
  }

  /**
   * Leaves out states such as that of {@code uniqState}, whose bytes change when they are stored.
   */
  private String hashOfGroups() {
    int keys = rollup.groupBy().size();
    StringJoiner elements = new StringJoiner(", ").add("0");
    for (int i = 0; i < keys + rollup.measures().size(); i++) {
      if (i < keys || !rollup.measures().get(i - keys).type().contains("AggregateFunction")) {
        elements.add("g." + (i + 1));
      }
    }
    return "cityHash64(arrayMap(g -> tuple(%s), groups))".formatted(elements);
  }

  private Sql complete(Sql statement) {
    return statement
        .with("query", "${rollup}" + AggregateCatalog.QUERY_SUFFIX)
        .with("rollup", database + "." + aggregate.storedName())
        .with("table", aggregate.input().storedName())
        .with("window", window())
        .with("hash_of_groups", hashOfGroups())
        .with("is_marker", Aggregate.IS_MARKER)
        .with("max_groups", Integer.toString(MAX_GROUPS));
  }
}
