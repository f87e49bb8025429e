package dev.hookline.reports.panel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the page's script needs to draw a {@link Panel}: everything but the SQL. */
public record PanelHeader(
    String name,
    String title,
    String chart,
    @Nullable String unit,
    String about,
    @Nullable String explains,
    Set<String> parameters) {

  /** Returns the headers of all panels by page. Pages and panels are in display order. */
  public static Map<String, List<PanelHeader>> byPage() {
    Map<String, List<PanelHeader>> pages = new LinkedHashMap<>();
    for (Panel panel : Panels.all().values()) {
      pages.computeIfAbsent(panel.page(), page -> new ArrayList<>()).add(of(panel));
    }
    return pages;
  }

  private static PanelHeader of(Panel panel) {
    return new PanelHeader(
        panel.name(),
        panel.title(),
        panel.chart().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        panel.unit().orElse(null),
        panel.about(),
        panel.explains().orElse(null),
        panel.parameters());
  }
}
