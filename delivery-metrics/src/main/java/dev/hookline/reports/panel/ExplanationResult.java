package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.ResultTable;
import dev.hookline.panels.ResultTable.Column;
import dev.hookline.panels.SqlEditor;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of an {@link Explanation}: a metric's value and its candidates, which are the objects
 * (such as pull requests) that were counted or excluded.
 *
 * @param title the metric's title
 * @param about the metric's definition
 * @param filter the filter in words
 * @param total the metric's value as text, such as {@code 1 d 20 h, the median of 158}
 * @param notCounted the number of excluded candidates by reason, such as {@code 22 bot, 10 draft};
 *     empty if all count
 * @param candidates the total number of candidates, which may exceed the rows of the table
 * @param table one row per candidate: the counted ones first
 * @param order which rows come first within the counted and the excluded ones, in words
 * @param sql the query that computes the value, for the SQL editor
 */
public record ExplanationResult(
    String title,
    String about,
    String filter,
    String total,
    String notCounted,
    long candidates,
    ResultTable table,
    String order,
    String sql) {

  private static final String GUESS =
      "\"By a guess\" means that no event proves that the deployment contains the change, or that it changed the service. The row's page says what would prove it.";

  /** Combines the results of {@link Explanation#totalSql} and {@link Explanation#candidatesSql}. */
  static ExplanationResult of(
      Explanation explanation, PanelFilter filter, String series, JsonNode total, JsonNode rows) {
    List<String> reasons = new ArrayList<>();
    for (Map.Entry<String, JsonNode> reason : total.path("reasons").properties()) {
      if (!reason.getKey().isEmpty()) {
        reasons.add(reason.getValue().asText() + " " + reason.getKey());
      }
    }
    boolean isOfSeries = !series.isEmpty() && explanation.parameters().contains("series");
    boolean listsGuess = rows.valueStream().anyMatch(ExplanationResult::countsByGuess);
    String title = explanation.title() + (isOfSeries ? " (" + series + ")" : "");
    Sql query = filter.bind(explanation.editorSql(series)).bind("series", series);
    return new ExplanationResult(
        title,
        explanation.about() + (listsGuess ? " " + GUESS : ""),
        filter.toString(),
        total(explanation, series, total),
        String.join(", ", reasons),
        total.path("all_rows").asLong(),
        table(explanation, series, rows, filter.zone()),
        explanation.marksFailures() ? "the failures first" : "the highest values first",
        SqlEditor.query(title + ": " + filter, query));
  }

  /** Returns a copy with the given total, and with the given notes on its table. */
  ExplanationResult with(String newTotal, List<String> notes) {
    return new ExplanationResult(
        title,
        about,
        filter,
        newTotal,
        notCounted,
        candidates,
        new ResultTable(table.columns(), table.rows(), notes),
        order,
        sql);
  }

  private static String total(Explanation explanation, String series, JsonNode row) {
    long counted = row.path("counted_rows").asLong();
    if (counted == 0 && explanation.total() != Explanation.Total.SUM) {
      return "no data";
    }
    boolean isPercentile = explanation.isPercentile(series);
    double total = row.path(isPercentile ? series : "total").asDouble();
    String basis = isPercentile ? "the " + series.substring(1) + "th percentile" : "the median";
    if (explanation.total() == Explanation.Total.MEAN) {
      basis =
          explanation.unit() == ColumnUnit.SHARE ? Numbers.count(total * counted) : "the average";
    }
    String value = Cell.number(total, explanation.unit());
    JsonNode calendar = row.path("calendar_median");
    String inCalendarTime =
        calendar.isNumber()
            ? "; the median in calendar time is " + Numbers.duration(calendar.asDouble())
            : "";
    return explanation.total() == Explanation.Total.SUM
        ? value
        : "%s, %s of %s%s".formatted(value, basis, Numbers.count((double) counted), inCalendarTime);
  }

  private static boolean countsByGuess(JsonNode row) {
    return row.get("counted").asBoolean() && row.path("is_guess").asBoolean();
  }

  private static ResultTable table(
      Explanation explanation, String series, JsonNode candidates, ZoneId zone) {
    ColumnUnit unit = explanation.unit();
    String part = unit == ColumnUnit.WORKING_SECONDS ? "calendar" : series;
    String partColumn = part.replace('-', '_') + "_seconds";
    List<List<Cell>> rows = new ArrayList<>();
    for (JsonNode row : candidates) {
      JsonNode value = row.get("value");
      JsonNode counted = row.get("counted");
      String yesOrNo = value.asInt() == 1 ? "yes" : "no";
      List<Cell> cells =
          new ArrayList<>(
              List.of(
                  Cell.of(row.get("object"), unit),
                  unit == ColumnUnit.SHARE && !value.isNull()
                      ? new Cell(value, yesOrNo)
                      : Cell.of(value, unit),
                  new Cell(counted, counted.asBoolean() ? "yes" : "no"),
                  Cell.of(countsByGuess(row) ? "by a guess" : row.get("why_not").asText()),
                  Cell.of(row.get("title"), unit),
                  Cell.of(row.get("at"), "DateTime64", null, zone),
                  Cell.of(row.get("link"), unit),
                  Cell.of(row.get("url"), unit),
                  Cell.of(row.get("entity_id"), unit)));
      if (row.has(partColumn)) {
        cells.add(2, Cell.of(row.get(partColumn), ColumnUnit.SECONDS));
      }
      rows.add(cells);
    }
    List<Column> columns =
        new ArrayList<>(
            List.of(
                Column.text("object"),
                new Column(
                    "value",
                    explanation.value().orElse(unit == ColumnUnit.SECONDS ? "time" : "count"),
                    unit),
                Column.text("counted"),
                Column.text("note"),
                Column.text("title"),
                Column.text("at"),
                Column.text("link"),
                Column.text("url"),
                Column.text("entity_id")));
    if (candidates.path(0).has(partColumn)) {
      String label = part.equals("first-review") ? "wait for the first review" : part + " time";
      columns.add(2, new Column(partColumn, label, ColumnUnit.SECONDS));
    }
    return new ResultTable(columns, rows);
  }
}
