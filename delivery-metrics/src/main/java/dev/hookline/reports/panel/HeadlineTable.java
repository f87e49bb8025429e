package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.panel.Headline.Measurement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts the query result of a value panel (one that shows single numbers) into a {@link
 * Headline} for each metric.
 *
 * <p>The query must use {@code GROUPING SETS ((age), (age, period_start))}, which gives the totals
 * and the trend. The {@code age} column is 0 for the selected time range, 1 for the previous range,
 * and 2 for anything earlier.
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

  /**
   * The {@code period_start} of the rows that cover a whole time range rather than one period.
   * ClickHouse fills in 1970-01-01 because these rows are not grouped by that column.
   */
  private static final String ALL_PERIODS = LocalDate.EPOCH.toString();

  private record Group(int age, String periodStart) {}

  private final JsonNode firstRow;
  private final PanelFilter filter;
  private final Map<Group, JsonNode> rows = new HashMap<>();

  /**
   * Whether the selected time range is at least 95% over. Until then, counts are not compared with
   * the previous range, because they are incomplete.
   */
  private final boolean hasRangePassed;

  HeadlineTable(JsonNode data, PanelFilter filter, Instant now) {
    this.firstRow = data.path(0);
    this.filter = filter;
    for (JsonNode row : data) {
      rows.put(
          new Group(row.path("age").asInt(), row.path("period_start").asText(ALL_PERIODS)), row);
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
    Measurement current = measure(column, 0, ALL_PERIODS);
    boolean isPreviousCovered = rows.containsKey(new Group(2, ALL_PERIODS));
    boolean isComparable = isPreviousCovered && (unit != ColumnUnit.NUMBER || hasRangePassed);
    String words = definition.get(WORDS).asText();
    JsonNode selected = rows.get(new Group(0, ALL_PERIODS));
    String remark = selected == null ? "" : selected.get(column).path(REMARK).asText();
    return new Headline(
        definition.get(EXPLANATION).asText(),
        definition.get(TITLE).asText(),
        unit,
        current,
        isComparable ? measure(column, 1, ALL_PERIODS) : Measurement.UNKNOWN,
        unit == ColumnUnit.NUMBER ? words : current.describe(unit, words) + remark,
        filter.range().periods().stream()
            .map(day -> measure(column, 0, day.toString()).value())
            .toList());
  }

  private Measurement measure(String column, int age, String periodStart) {
    JsonNode row = rows.get(new Group(age, periodStart));
    if (row == null) {
      boolean isCount = ColumnUnit.ofColumn(column) == ColumnUnit.NUMBER;
      return isCount ? new Measurement(IntNode.valueOf(0), 0) : Measurement.UNKNOWN;
    }
    return new Measurement(row.get(column).get(VALUE), row.get(column).path(OBJECTS).asLong());
  }
}
