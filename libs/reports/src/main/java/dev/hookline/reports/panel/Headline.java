package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.Numbers;
import dev.hookline.reports.panel.ResultTable.Column;
import dev.hookline.schema.ColumnUnit;
import java.util.List;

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

  static final List<Column> COLUMNS =
      List.of(
          Column.text("metric"),
          Column.number("value"),
          new Column("counts", "based on", null),
          Column.number("before"),
          Column.number("change"),
          new Column("band", "band (DORA 2023)", null),
          Column.text("trend"));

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

  /** Returns the number of objects that the comparison is based on. */
  long sampleSize() {
    // A count that falls from 40 to 2 is significant, although 2 is a small number.
    return unit == ColumnUnit.NUMBER
        ? previous.objects
        : Math.min(previous.objects, current.objects);
  }

  Cell change() {
    return Cell.change(current.cell.value(), previous.cell.value(), unit, sampleSize());
  }

  /** Returns a cell for each of {@link #COLUMNS}. */
  List<Cell> row() {
    Cell rating =
        band.isEmpty() ? Cell.of("") : new Cell(TextNode.valueOf(band), band + " performer");
    return List.of(
        metric, current.cell, Cell.of(counts), previous.cell, change(), rating, Cell.trend(trend));
  }

  /** Returns the columns of a metric in a table that shows several metrics side by side. */
  static List<Column> compactColumns(String name, String label, ColumnUnit unit) {
    return List.of(
        new Column(name, label, unit),
        new Column(name + "_counts", "based on", null),
        new Column(name + "_change", "change", ColumnUnit.NUMBER),
        new Column(name + "_trend", "trend", null));
  }

  /** Returns a cell for each of {@link #compactColumns}. */
  List<Cell> compactCells() {
    return List.of(current.cell, Cell.of(counts), change(), Cell.trend(trend));
  }
}
