package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.reports.panel.ResultTable.Column;
import java.util.List;

/**
 * One number of a value panel.
 *
 * @param metric its title. The value is its explanation, such as {@code issues} or with a series
 *     {@code issues:created}; null if it has none
 * @param value of the chosen time
 * @param counts what the value is based on, or why there is none
 * @param before the value of the equally long time before
 * @param change see {@link Cell#change}
 * @param band such as {@code elite}; empty if none applies
 * @param trend the value of each period
 */
record Headline(
    Cell metric, Cell value, String counts, Cell before, Cell change, String band, Cell trend) {

  static final List<Column> COLUMNS =
      List.of(
          Column.text("metric"),
          Column.number("value"),
          new Column("counts", "based on", null),
          Column.number("before"),
          Column.number("change"),
          new Column("band", "band (DORA 2023)", null),
          Column.text("trend"));

  /** Returns a cell for each of {@link #COLUMNS}. */
  List<Cell> cells() {
    Cell rating =
        band.isEmpty() ? Cell.of("") : new Cell(TextNode.valueOf(band), band + " performer");
    return List.of(metric, value, Cell.of(counts), before, change, rating, trend);
  }
}
