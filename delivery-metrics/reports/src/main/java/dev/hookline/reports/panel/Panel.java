package dev.hookline.reports.panel;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A chart or table: one SQL file in {@code /panels}. {@code hookline panel} prints it, and the web
 * page shows it.
 *
 * <p>The columns follow these conventions:
 *
 * <ul>
 *   <li>A line, bar or stacked chart has its horizontal axis first, and then a column for each
 *       series.
 *   <li>{@link ColumnUnit#ofColumn} derives a column's unit from its name.
 *   <li>Columns that end with login, logins or payload are hidden, unless people are visible.
 *   <li>{@code X_link} links the column X to an object, such as {@code change:KEY}. {@code link}
 *       does so for the first column. {@code url} is the row's address at its provider. {@code
 *       explain:METRIC:SERIES} links to the rows behind a number.
 *   <li>A list with a LIMIT has its full length in {@code all_rows}.
 *   <li>Rows with a {@code why_not_listed} come last, and become one note with their all_rows.
 *   <li>{@link Headlines} describes the columns of a value panel.
 * </ul>
 *
 * @param name unique, as in the file name, such as {@code lead-time}
 * @param page the tab of the web page, as in the directory name, such as {@code delivery}
 * @param order position among all panels, ascending; the first panel of a page also orders the
 *     page. A panel without this header comes last on its page
 * @param title display name
 * @param chart the visualization
 * @param unit what the vertical axis counts, such as deployments; empty for tables and values
 * @param about a description. Its first sentence is the caption, of at most 60 characters. The web
 *     page shows the other sentences behind "Explain"
 * @param explains name of the {@link Explanation} for this panel's metric
 * @param sql one SELECT with the parameters org, repo_id, team, service, before, from, to, period
 *     and tz. 0 and an empty string mean all. The previous period starts at before
 */
public record Panel(
    String name,
    String page,
    int order,
    String title,
    Chart chart,
    Optional<String> unit,
    String about,
    Optional<String> explains,
    String sql) {

  private static final List<String> KEYS =
      List.of("title", "order", "chart", "unit", "about", "explains");
  private static final Pattern PARAMETER = Pattern.compile("\\{([a-z_]+):");

  /** How a panel is shown. */
  public enum Chart {
    /** A line for each series. */
    LINE,
    /** Bars side by side. */
    BAR,
    /** Stacked bars. */
    STACKED,
    /** A horizontal bar for each row, stacked from its columns in seconds. */
    STACKED_ROWS,
    /** Single numbers with their trend. */
    VALUE,
    /** The sentences of findings, each with a small chart. Only the page and the report show it. */
    FINDINGS,
    TABLE
  }

  /**
   * Parses a panel.
   *
   * @param file such as {@code delivery/lead-time.sql}
   * @param text the file's text
   * @throws IllegalArgumentException if the header is invalid
   */
  static Panel of(String file, String text) {
    SqlHeader header = SqlHeader.of(file, text, KEYS);
    Chart chart = header.choice("chart", Chart.class);
    boolean hasAxis = !List.of(Chart.VALUE, Chart.FINDINGS, Chart.TABLE).contains(chart);
    if (hasAxis != header.optional("unit").isPresent()) {
      throw SqlHeader.error(
          file,
          "unit",
          hasAxis ? "is missing: name what the axis counts" : "is for axes; remove it");
    }
    String order = header.optional("order").orElse("999999");
    if (!order.matches("[0-9]{1,6}")) {
      throw SqlHeader.error(file, "order", "must be 0 to 999999; got '" + order + "'");
    }
    int slash = file.indexOf('/');
    return new Panel(
        file.substring(slash + 1, file.length() - ".sql".length()),
        file.substring(0, slash),
        Integer.parseInt(order),
        header.required("title"),
        chart,
        header.optional("unit"),
        header.required("about"),
        header.optional("explains"),
        header.sql());
  }

  /** Returns the first sentence of {@link #about}. */
  public String caption() {
    return about.split("(?<=\\.) ", 2)[0];
  }

  /** Returns the names of the parameters that the query uses. */
  public Set<String> parameters() {
    return parametersOf(sql);
  }

  static Set<String> parametersOf(String sql) {
    return PARAMETER
        .matcher(sql)
        .results()
        .map(found -> found.group(1))
        .collect(TreeSet::new, Set::add, Set::addAll);
  }
}
