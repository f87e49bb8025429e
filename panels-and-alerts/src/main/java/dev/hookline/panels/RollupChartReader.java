package dev.hookline.panels;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.TableSummary.ColumnSummary;
import dev.hookline.tables.aggregate.Aggregate;
import dev.hookline.tables.aggregate.AggregateCatalog;
import dev.hookline.tables.aggregate.Rollup;
import dev.hookline.tables.typed.TypedTable;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the chart data for each rollup of a typed table. A chart shows the rollup's first numeric
 * column over its most recent windows, with one series for each of the largest groups.
 */
final class RollupChartReader {
  private static final int WINDOWS = 30;

  /** The maximum number of series in a chart, which is the number of colours that the page has. */
  private static final int GROUPS = 4;

  /**
   * Matches the names of grouping columns that are assumed to hold no personal data. If all
   * grouping columns of a rollup match, its chart shows their values even if personal data is
   * hidden.
   */
  private static final Pattern CATEGORY = Pattern.compile("(.*_)?(currency|status|type|kind|plan)");

  /**
   * Selects one series for each of the largest groups. The smaller groups are dropped rather than
   * summed, because measures such as {@code uniqExact} cannot be added up.
   */
  private static final String SERIES =
      """
      WITH (SELECT max(window_start) FROM ${view} WHERE org = {org:String} AND window_start <= now()) AS _last
      SELECT arrayStringConcat(${labels}, ', ') AS label, count() OVER () AS groups, toInt64(_last) AS last,
          groupArray(toInt64(window_start)) AS starts, groupArray(_value) AS amounts
      FROM (SELECT window_start, tuple(${keys}) AS _keys, toFloat64(`${measure}`) AS _value FROM ${view}
          WHERE org = {org:String} AND window_start BETWEEN toInt64(_last) - {span:UInt32} AND _last AND isFinite(_value))
      GROUP BY _keys ORDER BY sum(abs(_value)) DESC, label LIMIT {limit:UInt8}""";

  private static final String COLUMNS =
      """
      SELECT count() AS _rows, array(* APPLY isNull APPLY sum) AS _nulls,
          (SELECT groupArray(name) FROM system.columns WHERE database = {own:String} AND table = {name:String}) AS _names,
          (SELECT groupArray(type) FROM system.columns WHERE database = {own:String} AND table = {name:String}) AS _types
      FROM ${view} WHERE org = {org:String}""";

  private record Series(
      String label, long groups, long last, List<Long> starts, List<Double> amounts) {}

  private final ClickHouseClient clickhouse;
  private final String org;
  private final PeopleVisibility people;

  RollupChartReader(ClickHouseClient clickhouse, String org, PeopleVisibility people) {
    this.clickhouse = clickhouse;
    this.org = org;
    this.people = people;
  }

  List<TableSummary> read(TypedTable table) {
    List<TableSummary> summaries = new ArrayList<>();
    for (Aggregate aggregate : AggregateCatalog.list(clickhouse)) {
      if (aggregate.rollup() != null && aggregate.input().equals(table)) {
        summaries.add(
            summarize(aggregate.view(clickhouse.database()), table.name(), aggregate.rollup()));
      }
    }
    return summaries;
  }

  private TableSummary summarize(String view, String input, Rollup rollup) {
    String select = "SELECT * FROM %s WHERE org = %s".formatted(view, Literals.of(org));
    String query = select + " ORDER BY window_start DESC LIMIT 10";
    String about = "Rollup of %s by %s (%s)".formatted(input, unitName(rollup), rollup.timeZone());
    Optional<String> measure =
        rollup.measures().stream()
            .filter(column -> column.type().matches("(Nullable\\()?(U?Int\\d|Float|Decimal).*"))
            .map(Rollup.Measure::name)
            .findFirst();
    List<Series> series;
    List<ColumnSummary> columns;
    try {
      columns = columns(view);
      series = measure.map(name -> series(view, rollup, name)).orElse(List.of());
    } catch (ClickHouseException e) {
      return new TableSummary(
          view,
          about + ".",
          "ClickHouse could not read it. “hookline status” names the cause.",
          query,
          List.of());
    }
    if (series.isEmpty()) {
      return new TableSummary(
          view,
          about
              + (measure.isEmpty()
                  ? ": no numeric column to draw."
                  : ": no row of " + org + " yet."),
          "",
          query,
          columns);
    }
    about += ": " + measure.orElseThrow();
    if (!rollup.groupBy().isEmpty()) {
      // A chart with a single series has no legend, so name the group in the description.
      about +=
          series.size() == 1 && showsGroups(rollup)
              ? " of " + series.get(0).label()
              : " for each " + String.join(" and ", rollup.groupBy());
    }
    if (series.get(0).groups() > GROUPS) {
      about +=
          ", the largest %d of %s"
              .formatted(GROUPS, Numbers.count(series.get(0).groups(), "group"));
    }
    ResultTable chart = chart(rollup, measure.orElseThrow(), series);
    about +=
        ", in the %d %ss up to %s"
            .formatted(WINDOWS, unitName(rollup), chart.rows().get(WINDOWS - 1).get(0).text());
    String warning =
        showsGroups(rollup)
            ? ""
            : "The groups are numbered because their values may be personal data. HOOKLINE_PEOPLE=visible shows them, but also logins and payloads.";
    ZonedDateTime last = lastWindow(rollup, series);
    ZonedDateTime first = last.minus(WINDOWS - 1, unit(rollup)).truncatedTo(unit(rollup));
    query =
        "%s AND window_start BETWEEN %s AND %s ORDER BY window_start DESC"
            .formatted(select, literal(first), literal(last));
    return new TableSummary(view, about + ".", warning, query, columns, chart, null);
  }

  /** Uses UTC, because a local time is ambiguous when the clocks go back. */
  private static String literal(ZonedDateTime time) {
    return String.format(
        Locale.ROOT,
        "toDateTime('%tF %<tT', 'UTC')",
        Instant.ofEpochSecond(Math.max(0, time.toEpochSecond())).atZone(ZoneOffset.UTC));
  }

  private static ZonedDateTime lastWindow(Rollup rollup, List<Series> series) {
    return Instant.ofEpochSecond(series.get(0).last()).atZone(ZoneId.of(rollup.timeZone()));
  }

  private List<ColumnSummary> columns(String view) {
    String[] name = view.split("\\.", 2);
    Sql query =
        Sql.of(COLUMNS)
            .with("view", view)
            .bind("own", name[0])
            .bind("name", name[1])
            .bind("org", org);
    ResultRow row = new ResultRow(clickhouse.withServerTimeout().query(query).at("/data/0"));
    return TableSummaryReader.columns(
        row.texts("_names"), row.texts("_types"), row.texts("_nulls"), row.number("_rows"));
  }

  private List<Series> series(String view, Rollup rollup, String measure) {
    long seconds = unit(rollup).getDuration().toSeconds();
    Sql query =
        Sql.of(SERIES)
            .with("view", view)
            .with("measure", measure)
            .with(
                "keys",
                rollup.groupBy().stream().map("`%s`, "::formatted).collect(Collectors.joining())
                    + "0")
            .with(
                "labels",
                IntStream.rangeClosed(1, rollup.groupBy().size())
                    .mapToObj("ifNull(leftUTF8(toString(_keys.%d), 40), 'NULL')"::formatted)
                    .toList()
                    .toString())
            .bind("org", org)
            .bind("span", WINDOWS * seconds - seconds / 2)
            .bind("limit", GROUPS);
    return clickhouse.withServerTimeout().list(query, Series.class);
  }

  private ResultTable chart(Rollup rollup, String measure, List<Series> series) {
    List<ResultTable.Column> columns = new ArrayList<>();
    columns.add(new ResultTable.Column("period_start", unitName(rollup), null));
    for (Series group : series) {
      columns.add(
          showsGroups(rollup)
              ? ResultTable.Column.ofValue(rollup.groupBy().isEmpty() ? measure : group.label())
              : ResultTable.Column.number("group " + columns.size()));
    }
    ChronoUnit unit = unit(rollup);
    DateTimeFormatter format =
        DateTimeFormatter.ofPattern(unit == ChronoUnit.DAYS ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm");
    ZonedDateTime last = lastWindow(rollup, series);
    List<List<Cell>> rows = new ArrayList<>();
    for (int back = WINDOWS - 1; back >= 0; back--) {
      ZonedDateTime start = last.minus(back, unit).truncatedTo(unit);
      List<Cell> row = new ArrayList<>(List.of(Cell.of(format.format(start))));
      for (Series group : series) {
        int index = group.starts().indexOf(start.toEpochSecond());
        row.add(
            index < 0
                ? Cell.none()
                : Cell.of(
                    JsonNodeFactory.instance.numberNode(group.amounts().get(index)),
                    ColumnUnit.NUMBER));
      }
      rows.add(row);
    }
    return new ResultTable(columns, rows)
        .withRunning(last.plus(1, unit).toInstant().isAfter(Instant.now()));
  }

  private boolean showsGroups(Rollup rollup) {
    return people != PeopleVisibility.HIDDEN
        || rollup.groupBy().stream().allMatch(CATEGORY.asMatchPredicate());
  }

  private static ChronoUnit unit(Rollup rollup) {
    return switch (rollup.window()) {
      case "1d" -> ChronoUnit.DAYS;
      case "1h" -> ChronoUnit.HOURS;
      default -> ChronoUnit.MINUTES;
    };
  }

  private static String unitName(Rollup rollup) {
    return unit(rollup).name().toLowerCase(Locale.ROOT).replaceFirst("s$", "");
  }
}
