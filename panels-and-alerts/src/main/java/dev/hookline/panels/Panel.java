package dev.hookline.panels;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A chart or table that is defined by one SQL file in {@code /panels}.
 *
 * <p>The columns follow these conventions:
 *
 * <ul>
 *   <li>A line, bar or stacked chart has its horizontal axis first, and then a column for each
 *       series.
 *   <li>{@link ColumnUnit#ofColumn} derives a column's unit from its name.
 *   <li>Columns whose names end with {@code login}, {@code logins} or {@code payload} are hidden,
 *       unless personal data may be shown.
 *   <li>{@code X_link} makes the cells of column X link to an object, such as {@code event:KEY}.
 *       {@code link} does so for the first column. {@code url} is the row's address at its
 *       provider.
 *   <li>A query with a LIMIT returns the total number of rows in {@code all_rows}.
 *   <li>Rows with a {@code why_not_listed} must come last. They are replaced by a note with that
 *       reason and their {@code all_rows} count.
 * </ul>
 *
 * @param name unique, as in the file name, such as {@code event-types}
 * @param page the tab of the web page, as in the directory name, such as {@code pipeline}
 * @param order the sort key, ascending. Pages are sorted by the lowest order among their panels. A
 *     panel whose file sets no order comes last on its page
 * @param title display name
 * @param chart how it is drawn: {@code line}, {@code bar}, {@code stacked}, {@code table}, or a
 *     type that a module adds through {@link PanelParser}
 * @param unit what the vertical axis counts, such as events; empty for a table
 * @param about a description. Its first sentence is the caption, of at most 60 characters. The web
 *     page shows the other sentences behind "Explain"
 * @param explains the name of the panel's explanation, if an application provides one. An
 *     explanation lists the rows behind the numbers
 * @param options the module-specific keys and values in the SQL file's header; see {@link
 *     PanelParser}
 * @param sql one SELECT, which may use the {@code org} parameter and those of {@link
 *     TimeRange#bind}
 */
public record Panel(
    String name,
    String page,
    int order,
    String title,
    String chart,
    Optional<String> unit,
    String about,
    Optional<String> explains,
    Map<String, String> options,
    String sql) {

  private static final Pattern PARAMETER = Pattern.compile("\\{([a-z_]+):");

  /** Returns the first sentence of {@link #about}. */
  public String caption() {
    return about.split("(?<=\\.) ", 2)[0];
  }

  /** Returns the names of the parameters that the query uses. */
  public Set<String> parameters() {
    return parametersOf(sql);
  }

  /** Returns whether the SQL file's header sets the option to the given value. */
  public boolean has(String option, String value) {
    return value.equals(options.get(option));
  }

  /**
   * Returns whether the panel groups its values by period, such as by week, and the last period of
   * the range has not ended yet.
   */
  public boolean isRunning(TimeRange range, Instant now) {
    return parameters().contains("period") && range.isRunning(now);
  }

  /** Returns a copy of this panel that links to the given explanation. */
  public Panel explainedBy(String list) {
    return new Panel(name, page, order, title, chart, unit, about, Optional.of(list), options, sql);
  }

  /** Returns the names of the parameters that a query uses. */
  public static Set<String> parametersOf(String sql) {
    return PARAMETER
        .matcher(sql)
        .results()
        .map(found -> found.group(1))
        .collect(TreeSet::new, Set::add, Set::addAll);
  }
}
