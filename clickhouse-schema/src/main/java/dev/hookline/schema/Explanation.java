package dev.hookline.schema;

import dev.hookline.schema.internal.SqlHeader;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What is behind a metric: one SQL file in {@code /explanations} that lists the candidates, such as
 * all pull requests. The metric is the total of the counted ones.
 *
 * <p>Its columns are at, object (such as acme/shop#12), title, value, counted, why_not, link and
 * entity_id (as in v_events). Its parameters are those of a {@link Panel}, without period and tz.
 * The parameter series, if it has it, is the column or bar of the panel that is asked about, such
 * as merged; it may be empty.
 *
 * @param metric as in the file name, such as {@code lead-time}
 * @param title for people
 * @param unit of the values
 * @param total how the values make the metric
 * @param value what the value of one candidate is called, such as failed
 * @param about one or two sentences for people
 * @param sql one SELECT
 */
public record Explanation(
    String metric,
    String title,
    Unit unit,
    Total total,
    Optional<String> value,
    String about,
    String sql) {

  private static final List<String> KEYS = List.of("title", "unit", "total", "value", "about");

  /** How the values of the counted candidates make one number. */
  public enum Total {
    /** All added up. */
    SUM("sumOrNullIf(value, counted)"),
    /** The average. */
    MEAN("avgOrNullIf(value, counted)"),
    /** The value in the middle. */
    MEDIAN("quantileExactInclusiveIf(0.5)(value, counted)");

    private final String sql;

    Total(String sql) {
      this.sql = sql;
    }
  }

  /**
   * Reads an explanation.
   *
   * @param file such as {@code lead-time.sql}
   * @param text the file's text
   * @throws IllegalArgumentException if the header is wrong, with the file, the field and the fix
   */
  static Explanation of(String file, String text) {
    SqlHeader header = SqlHeader.of(file, text, KEYS);
    return new Explanation(
        file.substring(0, file.length() - ".sql".length()),
        header.required("title"),
        header.choice("unit", Unit.class),
        header.choice("total", Total.class),
        header.optional("value"),
        header.required("about"),
        header.sql());
  }

  /**
   * One row: total (NULL if nothing counts), the percentiles p80 and p90, counted_rows, and
   * reasons: a map from each reason not to count to its number of candidates.
   */
  public String totalSql() {
    return "SELECT "
        + total.sql
        + " AS total, quantileExactInclusiveIf(0.8)(value, counted) AS p80,"
        + " quantileExactInclusiveIf(0.9)(value, counted) AS p90, countIf(counted) AS counted_rows,"
        + " sumMap(map(why_not, toUInt64(NOT counted))) AS reasons FROM (\n"
        + sql
        + ")";
  }

  /**
   * The candidates, the counted ones first, the highest values first.
   *
   * @param limit the most counted rows, and the most others
   */
  public String candidatesSql(int limit) {
    return "SELECT * FROM (\n"
        + sql
        + ") ORDER BY counted DESC, value DESC, at DESC, entity_id LIMIT "
        + limit
        + " BY counted";
  }

  /** The names of the parameters that the query uses; others change nothing. */
  public Set<String> parameters() {
    return Panel.parametersOf(sql);
  }
}
