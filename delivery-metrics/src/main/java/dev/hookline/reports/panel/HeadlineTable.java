package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.panel.Headline.Measurement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts the query result of a value panel (one that shows single numbers) into a {@link
 * Headline} for each metric.
 *
 * <p>The {@code span} column says what a row covers: {@code total} is the selected time range,
 * {@code period} one day, week or month of it, {@code before} the previous range, and {@code
 * earlier} anything older. The {@code period_start} column has its first day.
 *
 * <p>Every other column is one metric, and its name determines the unit. The column is a tuple of a
 * title, the name of an {@link Explanation}, a text and the value. For a count, the text is shown
 * below the value. A median or a share has the number of objects as a fifth element, and its text
 * is their noun: 12 and "commit" give "median of 12 commits". An optional sixth element is appended
 * to that phrase.
 */
final class HeadlineTable {
  private static final int TITLE = 0;
  private static final int EXPLANATION = 1;
  private static final int WORDS = 2;
  private static final int VALUE = 3;
  private static final int OBJECTS = 4;
  private static final int REMARK = 5;

  private final JsonNode firstRow;
  private final PanelFilter filter;

  /** The rows by their span, or by their first day if the span is a period. */
  private final Map<String, JsonNode> rows = new HashMap<>();

  /**
   * Whether the selected time range is at least 95% over. Until then, counts are not compared with
   * the previous range, because they are incomplete.
   */
  private final boolean hasRangePassed;

  HeadlineTable(JsonNode data, PanelFilter filter, Instant now) {
    this.firstRow = data.path(0);
    this.filter = filter;
    for (JsonNode row : data) {
      String span = row.path("span").asText();
      rows.put(span.equals("period") ? row.path("period_start").asText() : span, row);
    }
    Duration tolerance = Duration.between(filter.from(), filter.to()).dividedBy(20);
    this.hasRangePassed = filter.to().isBefore(now.plus(tolerance));
  }

  /**
   * Returns a row for each metric, or no rows if nothing happened before the end of the selected
   * time range.
   */
  ResultTable table(Map<String, JsonNode> verdicts) {
    return new ResultTable(
        Headline.columns(filter),
        firstRow
            .propertyStream()
            .filter(column -> column.getValue().isArray())
            .map(column -> headline(column.getKey()).row(verdicts))
            .toList());
  }

  private Headline headline(String column) {
    ColumnUnit unit = ColumnUnit.ofColumn(column);
    JsonNode definition = firstRow.get(column);
    Measurement current = measure(column, "total");
    boolean isPreviousCovered = rows.containsKey("earlier");
    boolean isComparable = isPreviousCovered && (unit != ColumnUnit.NUMBER || hasRangePassed);
    String words = definition.get(WORDS).asText();
    JsonNode selected = rows.get("total");
    String remark = selected == null ? "" : selected.get(column).path(REMARK).asText();
    return new Headline(
        definition.get(EXPLANATION).asText(),
        definition.get(TITLE).asText(),
        unit,
        current,
        isComparable ? measure(column, "before") : Measurement.UNKNOWN,
        unit == ColumnUnit.NUMBER ? words : current.describe(unit, words) + remark,
        filter.range().periods().stream()
            .map(day -> measure(column, day.toString()).value())
            .toList());
  }

  private Measurement measure(String column, String spanOrDay) {
    JsonNode row = rows.get(spanOrDay);
    if (row == null) {
      boolean isCount = ColumnUnit.ofColumn(column) == ColumnUnit.NUMBER;
      return isCount ? new Measurement(IntNode.valueOf(0), 0) : Measurement.UNKNOWN;
    }
    return new Measurement(row.get(column).get(VALUE), row.get(column).path(OBJECTS).asLong());
  }
}
