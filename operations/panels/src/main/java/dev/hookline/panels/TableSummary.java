package dev.hookline.panels;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a typed table, a rollup or a derived table, as the web page shows it.
 *
 * @param name the table's name, qualified with its database
 * @param about a description, whose first sentence gives the number of rows and their age
 * @param warning empty if there is none
 * @param query an example query for the user to copy
 * @param columns the columns, ordered by descending number of NULLs
 * @param chart for a rollup, its recent windows with a column for each drawn group; otherwise null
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

  /** A column, with the number of rows in which it is NULL or, for an array, has no value. */
  public record ColumnSummary(String name, String type, long nulls, boolean isAlwaysNull) {}
}
