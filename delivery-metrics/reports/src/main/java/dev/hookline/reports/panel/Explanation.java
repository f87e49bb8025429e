package dev.hookline.reports.panel;

import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.Panel;
import dev.hookline.panels.SqlHeader;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the candidates for a metric, such as all pull requests, and marks the candidates that
 * count. Each explanation is one SQL file in {@code /explanations}.
 *
 * <p>Its columns are at, object (such as acme/shop#12), title, value, counted, why_not, link, url
 * and entity_id (as in v_events). The optional column is_guess marks a change whose deployment is a
 * guess. An explanation in working time also has calendar_seconds. The table shows a column
 * X_seconds for the series X. Its parameters are those of a {@link Panel}, without period and tz.
 * The optional parameter series selects a column or bar of the panel, such as merged. It may be
 * empty.
 *
 * @param metric the name used in the file name, such as {@code lead-time}
 * @param title display name
 * @param unit the unit of the values
 * @param total aggregates the counted values into the metric
 * @param value label of a candidate's value, such as failed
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

  /** The aggregate function over the counted candidates. */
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
   * Parses an explanation.
   *
   * @param file such as {@code lead-time.sql}
   * @param text the file's text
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
   * Selects one row: total (NULL if nothing counts), the percentiles p80 and p90, counted_rows, and
   * reasons: a map from each exclusion reason to its number of candidates. For working time, it
   * also has calendar_median.
   */
  public String totalSql() {
    return """
        SELECT %s AS total,
            quantileExactInclusiveIf(0.8)(value, counted) AS p80,
            quantileExactInclusiveIf(0.9)(value, counted) AS p90,
            countIf(counted) AS counted_rows,
            sumMap(map(why_not, toUInt64(NOT counted))) AS reasons,
            quantileExactInclusiveIf(0.5)(%s, counted) AS calendar_median
        FROM (%s)"""
        .formatted(
            total.sql, unit == ColumnUnit.WORKING_SECONDS ? "calendar_seconds" : "NULL", sql);
  }

  /**
   * Selects the candidates: counted ones first, then by descending value. The parameter {@code
   * limit} is the maximum number of counted rows, and of excluded rows.
   */
  public String candidatesSql() {
    return """
        SELECT * FROM (%s)
        ORDER BY counted DESC, value DESC, at DESC, entity_id LIMIT {limit:UInt32} BY counted"""
        .formatted(sql);
  }

  /** Returns the names of the parameters that the query uses. */
  public Set<String> parameters() {
    return Panel.parametersOf(sql);
  }
}
