package dev.hookline.metrics.console;

import dev.hookline.console.ConsoleBrowser;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.HtmlReport;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.schema.MigratedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/** A test browser for consoles with the delivery metrics. It can also open the HTML report. */
final class MetricsBrowser extends ConsoleBrowser {
  private final Path directory;

  MetricsBrowser(MigratedDatabase database, Path directory) throws IOException {
    super(database, directory);
    this.directory = directory;
  }

  /** Writes an organisation's report with people hidden, and opens the file. */
  void openReport(String org) throws IOException {
    String html = HtmlReport.of(new PanelReader(analyst(), PeopleVisibility.HIDDEN), filter(org));
    browser().open(Files.writeString(directory.resolve(org + ".html"), html).toUri().toString());
  }

  /** Returns the filter of an organisation's pages. */
  PanelFilter filter(String org) {
    return PanelFilter.parse(
        Map.of("org", org, "to", to()), new NameLookup(analyst()), Instant.now());
  }
}
