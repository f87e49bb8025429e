package dev.hookline.panels;

import dev.hookline.clients.clickhouse.SqlFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Parses the SQL files of panels. A module with panels of its own may add charts and options. */
public final class PanelParser {
  private final List<String> keys =
      new ArrayList<>(List.of("title", "order", "chart", "unit", "about", "explains"));
  private final List<String> axisCharts = new ArrayList<>(List.of("line", "bar", "stacked"));
  private final List<String> charts = new ArrayList<>();
  private final Map<String, List<String>> options;

  /**
   * Creates a parser that accepts chart types and header keys beyond those that {@link Panel}
   * describes.
   *
   * @param addedAxisCharts additional chart types that have an axis, and therefore need a unit
   * @param addedPlainCharts additional chart types without a unit
   * @param options additional header keys, each with its allowed values
   */
  public PanelParser(
      List<String> addedAxisCharts,
      List<String> addedPlainCharts,
      Map<String, List<String>> options) {
    this.options = new TreeMap<>(options);
    keys.addAll(this.options.keySet());
    axisCharts.addAll(addedAxisCharts);
    charts.addAll(axisCharts);
    charts.addAll(addedPlainCharts);
    charts.add("table");
  }

  /** Returns the panels of the Pipeline page. */
  public static List<Panel> pipelinePanels() {
    return new PanelParser(List.of(), List.of(), Map.of()).parseAll(PanelParser.class);
  }

  /**
   * Parses the SQL files in the {@code /panels} directory of the module that contains {@code
   * owner}.
   */
  public List<Panel> parseAll(Class<?> owner) {
    SqlFiles files = new SqlFiles(owner, "panels");
    return files.list().stream().map(file -> parse(file, files.read(file))).toList();
  }

  /**
   * Parses a panel.
   *
   * @param file such as {@code pipeline/audits.sql}
   * @throws IllegalArgumentException if the header is invalid
   */
  Panel parse(String file, String text) {
    SqlHeader header = SqlHeader.of(file, text, keys);
    String chart = header.choice("chart", charts);
    boolean hasAxis = axisCharts.contains(chart);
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
    Map<String, String> chosen = new TreeMap<>(header.fields());
    chosen.keySet().retainAll(options.keySet());
    chosen.keySet().forEach(key -> header.choice(key, options.get(key)));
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
        chosen,
        header.sql());
  }

  /**
   * Returns the panels by name, page by page in display order.
   *
   * @throws IllegalArgumentException if two have the same name
   */
  public static Map<String, Panel> inDisplayOrder(List<Panel> panels) {
    List<Panel> sorted = panels.stream().sorted(Comparator.comparingInt(Panel::order)).toList();
    Map<String, Panel> byName = new LinkedHashMap<>();
    for (String page : sorted.stream().map(Panel::page).distinct().toList()) {
      for (Panel panel : sorted) {
        if (panel.page().equals(page) && byName.put(panel.name(), panel) != null) {
          throw new IllegalArgumentException(
              "two pages have a panel " + panel.name() + ".sql; rename one");
        }
      }
    }
    return byName;
  }
}
