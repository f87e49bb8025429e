package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.Numbers;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.ResultTable.Column;
import java.util.List;
import java.util.Map;

/**
 * A metric's value in the selected time range, together with its value in the previous range and
 * its trend.
 *
 * @param metric the name of the {@link Explanation} that the value links to, optionally with a
 *     series, as in {@code issues:created}; empty if there is none
 * @param counts a text that says what the value is based on, or why there is no value
 * @param trend the value in each period of the selected range
 */
record Headline(
    String metric,
    String title,
    ColumnUnit unit,
    Measurement current,
    Measurement previous,
    String counts,
    List<JsonNode> trend) {
  private static final int FEW_OBJECTS = 5;

  /** Returns the columns of a table in which each row is one headline. */
  static List<Column> columns(PanelFilter filter) {
    return List.of(
        Column.text("metric"),
        Column.number("value"),
        new Column("counts", "based on", null),
        new Column("before", "before (" + filter.range().previousDays() + ")", ColumnUnit.NUMBER),
        new Column("verdict", "finding", null),
        Column.text("trend"));
  }

  /** The value of a metric in one range, and the number of objects that it is computed from. */
  record Measurement(JsonNode value, long objects) {
    static final Measurement UNKNOWN = new Measurement(NullNode.instance, 0);

    /** Says what a median or a share is based on, such as {@code median of 12 runs}. */
    String describe(ColumnUnit unit, String noun) {
      return (objects == 0 ? "no" : basis(unit)) + " " + noun + (objects == 1 ? "" : "s");
    }

    private String basis(ColumnUnit unit) {
      String part = Numbers.count(Math.rint(value.asDouble() * objects));
      return (unit == ColumnUnit.SHARE ? part : "median")
          + " of "
          + Numbers.count((double) objects);
    }
  }

  /**
   * Returns this headline as a row whose cells match {@link #columns}. The verdicts come from
   * {@link VerdictLookup}, keyed by metric.
   */
  List<Cell> row(Map<String, JsonNode> verdicts) {
    JsonNode verdict = verdict(verdicts);
    ValueFormat scale = scale();
    Cell before = scale.cell(previous.value);
    if (verdict.hasNonNull("value")) {
      // A finding has its own before and after values, so hide the previous range's value, which
      // could contradict them.
      before = new Cell(previous.value, Cell.none().text());
    } else if (unit != ColumnUnit.NUMBER
        && previous.objects > 0
        && previous.objects < FEW_OBJECTS) {
      before = new Cell(previous.value, before.text() + " (" + previous.basis(unit) + ")");
    }
    Cell name = new Cell(TextNode.valueOf(metric), title);
    Cell finding = VerdictLookup.cell(verdict, scale);
    return List.of(
        name, scale.cell(current.value), Cell.of(counts), before, finding, Cell.trend(trend));
  }

  /**
   * Returns this metric's four cells in a {@link DoraTable}: its value, what the value is based on,
   * the {@linkplain VerdictLookup verdict} and the trend.
   */
  List<Cell> cells(Map<String, JsonNode> verdicts) {
    ValueFormat scale = scale();
    Cell finding = VerdictLookup.cell(verdict(verdicts), scale);
    return List.of(scale.cell(current.value), Cell.of(counts), finding, Cell.trend(trend));
  }

  /**
   * Returns this metric's verdict. Without data, it can have stalled, but is neither worse nor
   * better.
   */
  private JsonNode verdict(Map<String, JsonNode> verdicts) {
    JsonNode verdict = verdicts.getOrDefault(metric, MissingNode.getInstance());
    boolean isShift = List.of("worse", "better").contains(verdict.path("verdict").asText());
    return isShift && current.objects == 0 ? MissingNode.getInstance() : verdict;
  }

  private ValueFormat scale() {
    return metric.equals("deployment-frequency") ? ValueFormat.PER_WEEK : new ValueFormat(unit, "");
  }
}
