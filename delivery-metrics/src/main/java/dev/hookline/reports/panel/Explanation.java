package dev.hookline.reports.panel;

import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.Panel;
import dev.hookline.panels.SqlHeader;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A query that explains a metric by listing its candidates, such as all pull requests, and marking
 * those that count. Each explanation is one SQL file in {@code /explanations}.
 *
 * <p>The query must return the columns {@code at}, {@code object} (such as acme/shop#12), {@code
 * title}, {@code value}, {@code counted}, {@code why_not}, {@code link}, {@code url} and {@code
 * entity_id}. The optional {@code is_guess} column marks a row that counts only by a guess, and the
 * optional {@code is_failure} column marks the rows to list first. If the unit is working time, the
 * query must also return {@code calendar_seconds}. If the user selects a series, such as {@code
 * coding}, the result also shows the {@code coding_seconds} column, provided that the query has
 * one.
 *
 * <p>The query takes the parameters of a {@link Panel}, except for {@code period} and {@code tz}.
 * It may also take a {@code series} parameter, which is the selected column or bar of the panel
 * (such as {@code merged}), or empty for all.
 *
 * @param metric the name used in the file name, such as {@code lead-time}
 * @param title display name
 * @param unit the unit of the values
 * @param total the function that aggregates the counted values into the metric
 * @param value the heading of the value column, such as "failed"
 * @param about a description of one or two sentences
 * @param sql one SELECT
 */
public record Explanation(
    String metric,
    String title,
    ColumnUnit unit,
    Total total,
    Optional<String> value,
    String about,
    String sql) {

  private static final List<String> KEYS = List.of("title", "unit", "total", "value", "about");

  /** The aggregate function that computes the metric from the rows that count. */
  public enum Total {
    SUM("sumOrNullIf(value, counted)"),
    MEAN("avgOrNullIf(value, counted)"),
    MEDIAN("quantileExactInclusiveIf(0.5)(value, counted)");

    private final String sql;

    Total(String sql) {
      this.sql = sql;
    }
  }

  /**
   * Parses the SQL file of an explanation.
   *
   * @param file the file's name, such as {@code lead-time.sql}
   * @throws IllegalArgumentException if the header is invalid
   */
  static Explanation of(String file, String text) {
    SqlHeader header = SqlHeader.of(file, text, KEYS);
    return new Explanation(
        file.substring(0, file.length() - ".sql".length()),
        header.required("title"),
        header.choice("unit", ColumnUnit.class),
        header.choice("total", Total.class),
        header.optional("value"),
        header.required("about"),
        header.sql());
  }

  /**
   * Returns the SQL that aggregates this explanation's rows into one. Its columns are {@code
   * total}, {@code p80}, {@code p90}, {@code counted_rows}, {@code all_rows}, {@code
   * calendar_median} (only set for working time) and {@code reasons}, which counts the excluded
   * rows by reason.
   */
  public String totalSql() {
    return """
        SELECT %s AS total,
            quantileExactInclusiveIf(0.8)(value, counted) AS p80,
            quantileExactInclusiveIf(0.9)(value, counted) AS p90,
            countIf(counted) AS counted_rows,
            count() AS all_rows,
            sumMap(map(why_not, toUInt64(NOT counted))) AS reasons,
            quantileExactInclusiveIf(0.5)(%s, counted) AS calendar_median
        FROM (%s)"""
        .formatted(
            total.sql, unit == ColumnUnit.WORKING_SECONDS ? "calendar_seconds" : "NULL", sql);
  }

  /**
   * Returns the SQL that lists this explanation's rows: those that count for the metric first, and
   * among them the failures, then by descending value. Its {@code limit} parameter applies
   * separately to the counted and the excluded rows.
   */
  public String candidatesSql() {
    return """
        SELECT * FROM (%s)
        ORDER BY counted DESC, %svalue DESC, at DESC, entity_id LIMIT {limit:UInt32} BY counted"""
        .formatted(sql, marksFailures() ? "is_failure DESC, " : "");
  }

  boolean marksFailures() {
    return sql.contains(" AS is_failure");
  }

  /** Returns whether the series selects the 80th or 90th percentile instead of the median. */
  boolean isPercentile(String series) {
    return total == Total.MEDIAN && series.matches("p[89]0");
  }

  /** Returns the SQL that computes only the number that the page shows, for the SQL editor. */
  String editorSql(String series) {
    boolean isDuration = unit == ColumnUnit.SECONDS || unit == ColumnUnit.WORKING_SECONDS;
    return """
        WITH candidates AS (
        %s)
        -- To list the rows behind the number, end with: SELECT * FROM candidates
        SELECT %s AS %s, countIf(counted) AS counted_rows
        FROM candidates"""
        .formatted(
            sql.indent(4),
            isPercentile(series) ? total.sql.replace("0.5", "0." + series.charAt(1)) : total.sql,
            metric.replace('-', '_') + (isDuration ? "_seconds" : ""));
  }

  /** Returns the names of the parameters that the query uses. */
  public Set<String> parameters() {
    return Panel.parametersOf(sql);
  }
}
