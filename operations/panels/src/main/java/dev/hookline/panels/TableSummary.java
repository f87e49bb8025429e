package dev.hookline.panels;

import java.util.List;

/**
 * A typed or derived table. It has no value of any row, so it names no person.
 *
 * @param name with its database, as an analyst writes it
 * @param about sentences; the first has the number of rows and their age
 * @param warning empty if there is none
 * @param query a first query of the table, to copy
 * @param columns the column with the most NULLs first
 */
public record TableSummary(
    String name, String about, String warning, String query, List<ColumnSummary> columns) {

  /** A column, and in how many rows it is NULL or, as an array, has no value. */
  public record ColumnSummary(String name, String type, long nulls, boolean isAlwaysNull) {}
}
