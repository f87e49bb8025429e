package dev.hookline.reports.panel;

import dev.hookline.clients.clickhouse.SqlFiles;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Loads every file in {@code /panels} and {@code /explanations}. */
public final class Panels {

  private static final SqlFiles PANEL_FILES = new SqlFiles(Panels.class, "panels");
  private static final Map<String, Panel> PANELS =
      inDisplayOrder(
          PANEL_FILES.list().stream().map(file -> Panel.of(file, PANEL_FILES.read(file))).toList());
  private static final Map<String, Explanation> EXPLANATIONS = new LinkedHashMap<>();

  static {
    SqlFiles files = new SqlFiles(Panels.class, "explanations");
    for (String file : files.list()) {
      Explanation explanation = Explanation.of(file, files.read(file));
      EXPLANATIONS.put(explanation.metric(), explanation);
    }
  }

  private Panels() {}

  /** Returns all panels by name, page by page in display order. */
  public static Map<String, Panel> all() {
    return Collections.unmodifiableMap(PANELS);
  }

  /** Returns all explanations by metric, sorted by file name. */
  public static Map<String, Explanation> explanations() {
    return Collections.unmodifiableMap(EXPLANATIONS);
  }

  static Map<String, Panel> inDisplayOrder(List<Panel> panels) {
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
