package dev.hookline.reports.panel;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.factstore.FactProgress;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PanelHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Renders the Delivery and Pull requests pages as one self-contained HTML file, using the web
 * page's own styles and scripts.
 */
public final class HtmlReport {
  private static final List<String> PAGES = List.of("delivery", "pull-requests");
  private static final Pattern FILE = Pattern.compile("(?<=\")\\./([\\w./-]+\\.(js|css))(?=\")");

  /** The data that is embedded in the report as JSON, and that report.js draws. */
  private record Data(
      String filter,
      String service,
      String created,
      List<String> staleDataWarnings,
      Map<String, List<PanelHeader>> pages,
      Map<String, PanelResult> tables) {}

  private HtmlReport() {}

  /**
   * Reads the panels and returns the file's text.
   *
   * @throws dev.hookline.clients.clickhouse.ClickHouseException if ClickHouse gives no result
   */
  public static String of(PanelReader reader, PanelFilter filter) {
    List<String> staleDataWarnings =
        new FactProgress(reader.clickhouse()).read().of(filter.org()).warnings();
    Map<String, List<PanelHeader>> pages = PanelHeader.byPage(Panels.all().values());
    pages.keySet().retainAll(PAGES);
    Map<String, PanelResult> tables = new LinkedHashMap<>();
    for (Panel panel : Panels.all().values()) {
      if (PAGES.contains(panel.page())) {
        tables.put(panel.name(), reader.panelWithWarnings(panel, filter));
      }
    }
    Instant created = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    JsonNode data =
        new ObjectMapper()
            .valueToTree(
                new Data(
                    filter.toString(),
                    filter.service(),
                    created.toString(),
                    staleDataWarnings,
                    pages,
                    tables));
    // Escape "<" so that a text such as a pull request's title cannot close the script element.
    return inlined("report.html").replace("{{data}}", data.toString().replace("<", "\\u003c"));
  }

  /**
   * Reads a resource from {@code /web}, and replaces its references to scripts and style sheets
   * with data URLs.
   */
  private static String inlined(String file) {
    try (InputStream in = HtmlReport.class.getResourceAsStream("/web/" + file)) {
      return FILE.matcher(new String(in.readAllBytes(), UTF_8))
          .replaceAll(reference -> dataUrl(reference.group(1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String dataUrl(String file) {
    String type = file.endsWith(".js") ? "javascript" : "css";
    String content = Base64.getEncoder().encodeToString(inlined(file).getBytes(UTF_8));
    return "data:text/" + type + ";charset=utf-8;base64," + content;
  }
}
