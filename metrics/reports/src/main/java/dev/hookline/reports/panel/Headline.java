package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.Numbers;
import dev.hookline.reports.panel.ResultTable.Column;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One metric in the selected range, compared with the previous range.
 *
 * @param metric the text is the title. The value names the explanation, such as {@code issues} or
 *     {@code issues:created}, and is null if there is no explanation
 * @param counts what the value is based on, or why there is no value
 * @param band a DORA performance band, such as {@code elite}; empty if no band applies
 * @param trend the value of each period of the selected range
 */
record Headline(
    Cell metric,
    ColumnUnit unit,
    Measurement current,
    Measurement previous,
    String counts,
    String band,
    List<JsonNode> trend) {

  /** Returns the columns of a value panel. */
  static List<Column> columns(PanelFilter filter) {
    return List.of(
        Column.text("metric"),
        Column.number("value"),
        new Column("counts", "based on", null),
        new Column("before", "before (" + filter.previousDays() + ")", ColumnUnit.NUMBER),
        new Column("verdict", "finding", null),
        new Column("band", "band (DORA 2023)", null),
        Column.text("trend"));
  }

  /** The value of a metric in one range, and the number of objects that it is computed from. */
  record Measurement(Cell cell, long objects) {

    /**
     * Says what the value is based on, such as {@code median of 12 runs}.
     *
     * @param words the noun for the objects; for a count, the whole phrase
     */
    String describe(ColumnUnit unit, String words) {
      if (unit == ColumnUnit.NUMBER) {
        return cell.value().isNull() ? "not known" : words;
      }
      if (objects == 0) {
        return "no " + words + "s";
      }
      double share = cell.value().asDouble();
      String part = unit == ColumnUnit.SHARE ? Numbers.count(Math.rint(share * objects)) : "median";
      return part + " of " + Cell.count(objects, words);
    }
  }

  /**
   * Returns a cell for each of {@link #columns}. A metric that got worse has no band.
   *
   * @param verdicts of {@link Verdicts}
   */
  List<Cell> row(Map<String, Cell> verdicts) {
    Cell verdict = verdict(verdicts);
    Cell rating =
        band.isEmpty() || List.of("worse", "stalled").contains(verdict.value().asText())
            ? Cell.of("")
            : new Cell(TextNode.valueOf(band), band + " performer");
    return List.of(
        metric, current.cell, Cell.of(counts), previous.cell, verdict, rating, Cell.trend(trend));
  }

  private Cell verdict(Map<String, Cell> verdicts) {
    return verdicts.getOrDefault(metric.value().asText(), Cell.of(""));
  }

  /** Returns the columns of a metric in a table that shows several metrics side by side. */
  static List<Column> compactColumns(Explanation metric) {
    String name = metric.metric().replace('-', '_');
    ColumnUnit unit = metric.unit();
    return List.of(
        new Column(name, metric.title().toLowerCase(Locale.ROOT), unit),
        new Column(name + "_counts", "based on", null),
        new Column(name + "_before", "before", unit),
        new Column(name + "_verdict", "finding", null),
        new Column(name + "_trend", "trend", null));
  }

  /** Returns a cell for each of {@link #compactColumns}. */
  List<Cell> compactCells(Map<String, Cell> verdicts) {
    return List.of(
        current.cell, Cell.of(counts), previous.cell, verdict(verdicts), Cell.trend(trend));
  }
}
