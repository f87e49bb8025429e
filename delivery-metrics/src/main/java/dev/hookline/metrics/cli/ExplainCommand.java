package dev.hookline.metrics.cli;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.command.JsonCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.Explanation;
import dev.hookline.reports.panel.ExplanationResult;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hookline explain} command, which lists the objects that a metric counts and excludes.
 */
@Command(
    name = "explain",
    description = "List what a metric includes and excludes, and why.",
    footer = {"", "Without METRIC, the command lists the available metrics."})
public final class ExplainCommand extends JsonCommand {

  @Mixin private FilterOptions filter;

  @Parameters(paramLabel = "METRIC", arity = "0..1", description = "The metric, such as lead-time.")
  private @Nullable String metric;

  @Option(
      names = "--limit",
      defaultValue = "20",
      description =
          "List at most this many included objects, and as many excluded ones. Default:"
              + " ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--all", description = "List every object, or fail if there are over 10,000.")
  private boolean all;

  @Option(
      names = "--series",
      defaultValue = "",
      description =
          "Explain only this series of the panel, such as 'merged' in the pull-requests panel.")
  private String series;

  @Override
  public Integer call() {
    Terminal terminal = terminal();
    if (metric == null) {
      Panels.explanations()
          .values()
          .forEach(
              known -> terminal.printLine("%-23s  %s".formatted(known.metric(), known.about())));
      terminal.result(object("metrics", Panels.explanations().keySet()));
      return ExitCode.OK;
    }
    if (limit < 1 || limit > 5000) {
      throw HooklineException.error("--limit must be 1 to 5000; got " + limit);
    }
    Explanation explanation =
        Panels.explanations()
            .get(ParameterException.requireKnown("metric", metric, Panels.explanations().keySet()));
    Installation installation = loadInstallation();
    try (Progress progress = terminal.progress("querying")) {
      progress.accept("ClickHouse");
      PanelFilter panelFilter = filter.load(installation, "", explanation.parameters());
      ExplanationResult result =
          new PanelReader(installation.analyst(), PeopleVisibility.VISIBLE)
              .explain(explanation, panelFilter, series, all ? PanelReader.ALL_ROWS : limit);
      terminal.printLine(result.title() + ": " + result.total());
      result.table().notes().forEach(terminal::printLine);
      if (!result.notCounted().isEmpty()) {
        terminal.printLine("Not counted: " + result.notCounted());
      }
      terminal.printLine(result.about() + " " + panelFilter);
      terminal.print("");
      terminal.printTable(TextTable.of(result.table()), "nothing to count");
      if (result.table().rows().size() < result.candidates()) {
        terminal.print(
            "\n%d of %d, %s; --limit or --all lists more"
                .formatted(result.table().rows().size(), result.candidates(), result.order()));
      }
      terminal.result(
          result
              .table()
              .toJson()
              .put("metric", metric)
              .put("filter", result.filter())
              .put("unit", explanation.unit().name().toLowerCase(Locale.ROOT))
              .put("summary", result.total())
              .put("not_counted", result.notCounted())
              .put("candidates", result.candidates()));
    }
    return ExitCode.OK;
  }
}
