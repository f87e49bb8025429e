package dev.hookline.panels;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a typed table, a rollup or a derived table, as the web page shows it.
 *
 * @param name the table's name, qualified with its database
 * @param about a description for the user, such as the number of rows and the age of the newest one
 * @param warning empty if there is none
 * @param query an example query for the user to copy
 * @param columns the columns, ordered by descending number of NULLs
 * @param chart the data for a rollup's chart, with a row for each time window and a column for each
 *     series; null for other tables, or if there is nothing to draw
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
