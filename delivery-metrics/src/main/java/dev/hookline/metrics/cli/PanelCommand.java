package dev.hookline.metrics.cli;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.command.JsonCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.panels.Cell;
import dev.hookline.panels.Panel;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.panel.WarningReader.Warning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hookline panel} command, which prints a panel as a text table. */
@Command(
    name = "panel",
    description = "Print metrics about delivery, reviews, CI and issues.",
    footer = {
      "",
      "Without NAME, the command lists the available panels. The metrics are defined in"
          + " delivery-metrics/docs/metrics.md."
    })
public final class PanelCommand extends JsonCommand {

  @Mixin private FilterOptions filter;

  @Parameters(paramLabel = "NAME", arity = "0..1", description = "The panel, such as dora.")
  private @Nullable String name;

  @Option(names = "--period", defaultValue = "", description = FilterOptions.PERIOD_HELP)
  private String period;

  @Override
  public Integer call() {
    Terminal terminal = terminal();
    Map<String, Panel> panels = new LinkedHashMap<>(Panels.all());
    panels.remove("findings"); // They have their own command.
    if (name == null) {
      list(terminal, panels.values());
      terminal.result(object("panels", panels.keySet()));
      return ExitCode.OK;
    }
    Panel panel = panels.get(ParameterException.requireKnown("panel", name, panels.keySet()));
    Installation installation = loadInstallation();
    try (Progress progress = terminal.progress("querying")) {
      progress.accept("ClickHouse");
      PanelFilter panelFilter = filter.load(installation, period, panel.parameters());
      PanelReader reader = new PanelReader(installation.analyst(), PeopleVisibility.VISIBLE);
      ResultTable table = reader.panel(panel, panelFilter);
      terminal.printLine(panel.title() + " · " + panelFilter);
      terminal.printLine(panel.caption());
      terminal.print("");
      terminal.printTable(TextTable.of(table), "no data");
      // The web page shows the delivery charts below the notes on the DORA metrics, so print those
      // notes too.
      boolean isChartOfDelivery =
          !panel.chart().equals(Panels.VALUE_CHART) && panel.page().equals("delivery");
      List<Warning> warnings = reader.warnings(panel, panelFilter);
      List<String> doraNotes = isChartOfDelivery ? reader.notes(panelFilter) : List.of();
      List<String> notes = new ArrayList<>(findings(table));
      notes.addAll(table.notes());
      warnings.forEach(warning -> notes.add(warning.line()));
      notes.addAll(doraNotes);
      for (String note : notes) {
        terminal.print("");
        terminal.printLine(note);
      }
      ObjectNode result = table.toJson().put("panel", name).put("filter", panelFilter.toString());
      doraNotes.forEach(result.withArrayProperty("notes")::add);
      warnings.stream().map(Warning::line).forEach(result.putArray("warnings")::add);
      terminal.result(result);
    }
    panel
        .explains()
        .ifPresent(metric -> terminal.print("\nWhat is behind it: hookline explain " + metric));
    return ExitCode.OK;
  }

  /**
   * Lists the metrics in a table of services or teams whose verdict is {@code worse}, {@code
   * better} or {@code stalled}, one per line. The web page shows these verdicts inside the cells
   * instead.
   */
  private static List<String> findings(ResultTable table) {
    List<String> lines = new ArrayList<>();
    for (List<Cell> row : table.rows()) {
      // A metric's columns are its value, its counts and its verdict.
      for (int i = 2; i < row.size(); i++) {
        if (table.columns().get(i).name().endsWith("_verdict")
            && row.get(i).value().asText().matches("worse|better|stalled")) {
          String metric = table.columns().get(i - 2).label();
          lines.add("%s, %s: %s".formatted(row.get(0).text(), metric, row.get(i).text()));
        }
      }
    }
    return lines;
  }

  private static void list(Terminal terminal, Collection<Panel> panels) {
    String page = "";
    for (Panel panel : panels) {
      if (!panel.page().equals(page)) {
        page = panel.page();
        terminal.print(page);
      }
      terminal.print("  %-24s %s".formatted(panel.name(), panel.title()));
    }
  }
}
