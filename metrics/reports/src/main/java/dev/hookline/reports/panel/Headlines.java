package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.hookline.reports.panel.Headline.Measurement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the result of a value panel into a {@link Headline} for each metric.
 *
 * <p>The query groups by {@code age}: 0 for the selected range, 1 for the previous range, 2 for
 * anything earlier. It also groups by {@code age} and {@code period_start}.
 *
 * <p>Each other column is a tuple: title, explanation, words, value. For a count, the words stand
 * below the value. A median or a share has the number of its objects as a fifth element, and the
 * words are their noun. A median in working time has the median in calendar time as a sixth. The
 * column's name gives the unit.
 */
final class Headlines {
  private static final int TITLE = 0;
  private static final int EXPLANATION = 1;
  private static final int WORDS = 2;
  private static final int VALUE = 3;
  private static final int OBJECTS = 4;
  private static final int CALENDAR_TIME = 5;

  /** ClickHouse's default for period_start, in the rows that are grouped only by age. */
  private static final String ALL_PERIODS = LocalDate.EPOCH.toString();

  private record Group(int age, String periodStart) {}

  private final JsonNode firstRow;
  private final PanelFilter filter;
  private final Map<Group, JsonNode> rows = new HashMap<>();

  /** True if the data covers the whole previous range, and the selected range has passed. */
  private final boolean areCountsComparable;

  Headlines(JsonNode data, PanelFilter filter, Instant now) {
    this.firstRow = data.path(0);
    this.filter = filter;
    for (JsonNode row : data) {
      rows.put(
          new Group(row.path("age").asInt(), row.path("period_start").asText(ALL_PERIODS)), row);
    }
    Duration tolerance = Duration.between(filter.from(), filter.to()).dividedBy(20);
    this.areCountsComparable =
        rows.containsKey(new Group(2, ALL_PERIODS)) && filter.to().isBefore(now.plus(tolerance));
  }

  /** Returns a row for each metric, or no rows if nothing happened before the end of the range. */
  ResultTable table(Map<String, Cell> verdicts) {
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
    JsonNode explanation = definition.get(EXPLANATION);
    Cell metric =
        new Cell(
            explanation.asText().isEmpty() ? NullNode.instance : explanation,
            definition.get(TITLE).asText());
    Measurement current = measure(column, new Group(0, ALL_PERIODS));
    Measurement previous =
        unit != ColumnUnit.NUMBER || areCountsComparable
            ? measure(column, new Group(1, ALL_PERIODS))
            : new Measurement(Cell.none(), 0);
    List<JsonNode> trend =
        filter.periods().stream()
            .map(period -> measure(column, new Group(0, period.toString())).cell().value())
            .toList();
    String counts = current.describe(unit, definition.get(WORDS).asText());
    if (unit == ColumnUnit.WORKING_SECONDS && current.objects() > 0) {
      JsonNode calendar = rows.get(new Group(0, ALL_PERIODS)).get(column).get(CALENDAR_TIME);
      counts += "; " + Cell.of(calendar, ColumnUnit.SECONDS).text() + " in calendar time";
    }
    return new Headline(metric, unit, current, previous, counts, "", trend);
  }

  private Measurement measure(String column, Group group) {
    ColumnUnit unit = ColumnUnit.ofColumn(column);
    boolean isCount = unit == ColumnUnit.NUMBER;
    if (!rows.containsKey(group)) {
      return new Measurement(isCount ? Cell.of(IntNode.valueOf(0), unit) : Cell.none(), 0);
    }
    JsonNode tuple = rows.get(group).get(column);
    return new Measurement(
        Cell.of(tuple.get(VALUE), unit), tuple.path(isCount ? VALUE : OBJECTS).asLong());
  }
}
