package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.hookline.clients.Numbers;
import dev.hookline.schema.ColumnUnit;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the result of a value panel into a {@link Headline} for each metric.
 *
 * <p>The query groups by {@code age}: 0 for the chosen time, 1 for the equally long time before, 2
 * for anything earlier. It also groups by {@code age} and {@code period_start}.
 *
 * <p>Each other column is a tuple: title, explanation, words, value. For a count, the words stand
 * below the value. A median or a share has the number of its objects as a fifth element, and the
 * words are their noun. The column's name gives the unit.
 */
final class Headlines {
  private static final int TITLE = 0;
  private static final int EXPLANATION = 1;
  private static final int WORDS = 2;
  private static final int VALUE = 3;
  private static final int OBJECTS = 4;

  /** The period_start of a row that is not grouped by it, unless the column is nullable. */
  private static final String ALL = LocalDate.EPOCH.toString();

  private final JsonNode result;
  private final List<LocalDate> periods;
  private final Map<String, JsonNode> rows = new HashMap<>();

  /** Counts compare only if the data covers the time before, and the chosen time has passed. */
  private final boolean countsCompare;

  Headlines(JsonNode result, PanelFilter filter, Instant now) {
    this.result = result;
    this.periods = filter.periods();
    for (JsonNode row : result.path("data")) {
      rows.put(row.path("age").asInt() + " " + row.path("period_start").asText(ALL), row);
    }
    Duration tolerance = Duration.between(filter.from(), filter.to()).dividedBy(20);
    this.countsCompare = rows.containsKey("2 " + ALL) && filter.to().isBefore(now.plus(tolerance));
  }

  /** Returns a row for each metric; none if nothing has happened until the end of the time. */
  ResultTable table() {
    List<List<Cell>> headlines = new ArrayList<>();
    for (Map.Entry<String, JsonNode> column : result.at("/data/0").properties()) {
      if (column.getValue().isArray()) {
        headlines.add(headline(column.getKey(), column.getValue()).cells());
      }
    }
    return new ResultTable(Headline.COLUMNS, headlines);
  }

  private Headline headline(String column, JsonNode definition) {
    ColumnUnit unit = ColumnUnit.ofColumn(column);
    boolean isCount = unit == ColumnUnit.NUMBER;
    // A count without a row is 0, unless the query says that it is not known.
    JsonNode absent =
        isCount && definition.path(VALUE).isNumber() ? IntNode.valueOf(0) : NullNode.instance;
    JsonNode total = tuple(0, ALL, column);
    JsonNode earlier = tuple(1, ALL, column);
    JsonNode value = value(total, absent);
    JsonNode before = isCount && !countsCompare ? NullNode.instance : value(earlier, absent);
    long objects = total.path(OBJECTS).asLong();
    long sample = isCount ? before.asLong() : Math.min(objects, earlier.path(OBJECTS).asLong());
    ArrayNode trend = JsonNodeFactory.instance.arrayNode();
    periods.forEach(period -> trend.add(value(tuple(0, period.toString(), column), absent)));
    JsonNode explanation = definition.get(EXPLANATION);
    return new Headline(
        new Cell(
            explanation.asText().isEmpty() ? NullNode.instance : explanation,
            definition.get(TITLE).asText()),
        Cell.of(value, unit),
        counts(unit, value, objects, definition.get(WORDS).asText()),
        Cell.of(before, unit),
        Cell.change(value, before, unit, sample),
        "",
        Cell.trend(trend));
  }

  /** Returns what a value is based on, such as {@code median of 12 runs}. */
  static String counts(ColumnUnit unit, JsonNode value, long objects, String words) {
    if (unit == ColumnUnit.NUMBER) {
      return value.isNull() ? "not known" : words;
    }
    if (objects == 0) {
      return "no " + words + "s";
    }
    String part =
        unit == ColumnUnit.SHARE ? Numbers.count(Math.rint(value.asDouble() * objects)) : "median";
    return part + " of " + Cell.count(objects, words);
  }

  private JsonNode tuple(int age, String period, String column) {
    return rows.getOrDefault(age + " " + period, MissingNode.getInstance()).path(column);
  }

  private static JsonNode value(JsonNode tuple, JsonNode absent) {
    return tuple.isMissingNode() ? absent : tuple.get(VALUE);
  }
}
