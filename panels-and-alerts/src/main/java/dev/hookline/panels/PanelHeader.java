package dev.hookline.panels;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a {@link Panel} that is sent to the web page, which is everything except the
 * SQL.
 */
public record PanelHeader(
    String name,
    String title,
    String chart,
    @Nullable String unit,
    String about,
    @Nullable String explains,
    Set<String> parameters,
    @JsonAnyGetter Map<String, String> options) {

  /** Returns the headers of the panels grouped by page, in the given order. */
  public static Map<String, List<PanelHeader>> byPage(Collection<Panel> panels) {
    Map<String, List<PanelHeader>> pages = new LinkedHashMap<>();
    for (Panel panel : panels) {
      pages.computeIfAbsent(panel.page(), page -> new ArrayList<>()).add(of(panel));
    }
    return pages;
  }

  private static PanelHeader of(Panel panel) {
    return new PanelHeader(
        panel.name(),
        panel.title(),
        panel.chart(),
        panel.unit().orElse(null),
        panel.about(),
        panel.explains().orElse(null),
        panel.parameters(),
        panel.options());
  }
}
