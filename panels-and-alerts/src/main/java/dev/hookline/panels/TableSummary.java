package dev.hookline.panels;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a typed table, a rollup or a derived table, as the web page shows it.
 *
 * @param name the table's name, qualified with its database
 * @param about a description for the user, such as the number of rows and the age of the newest one
 * @param warning empty if there is none
 * @param query a query of the rows that the summary counts or draws
 * @param columns the columns, ordered by descending number of NULLs
 * @param chart the data for a rollup's chart, with a row for each time window and a column for each
 *     series; null for other tables, or if there is nothing to draw
 * @param current null unless it is a typed table with a key
 */
public record TableSummary(
    String name,
    String about,
    String warning,
    String query,
    List<ColumnSummary> columns,
    @Nullable ResultTable chart,
    @Nullable CurrentState current) {
  TableSummary(
      String name, String about, String warning, String query, List<ColumnSummary> columns) {
    this(name, about, warning, query, columns, null, null);
  }

  /** The view with a typed table's current state: what it holds, and a query of it. */
  public record CurrentState(String about, String query) {}

  /** A column, with the number of rows in which it is NULL or an array of only NULLs. */
  public record ColumnSummary(String name, String type, long nulls, boolean isAlwaysNull) {}
}
