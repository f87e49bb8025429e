package dev.hookline.panels;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A typed table, a rollup or a derived table.
 *
 * @param name with its database, as an analyst writes it
 * @param about sentences; the first has the number of rows and their age
 * @param warning empty if there is none
 * @param query a first query of the table, to copy
 * @param columns the column with the most NULLs first
 * @param chart the recent windows of a rollup, with a column for each drawn group; else null
 */
public record TableSummary(
    String name,
    String about,
    String warning,
    String query,
    List<ColumnSummary> columns,
    @Nullable ResultTable chart) {
  TableSummary(
      String name, String about, String warning, String query, List<ColumnSummary> columns) {
    this(name, about, warning, query, columns, null);
  }

  /** A column, and in how many rows it is NULL or, as an array, has no value. */
  public record ColumnSummary(String name, String type, long nulls, boolean isAlwaysNull) {}
}
