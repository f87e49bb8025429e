package dev.hookline.metrics.cli;

import dev.hookline.cli.command.InstallationCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.HtmlReport;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code hookline report} command, which exports the main pages as one HTML file. */
@Command(
    name = "report",
    description = "Export the main pages as one HTML file, to e-mail or archive.")
public final class ReportCommand extends InstallationCommand {

  @Mixin private FilterOptions filter;

  @Option(names = "--period", defaultValue = "", description = FilterOptions.PERIOD_HELP)
  private String period;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      defaultValue = "report.html",
      description = "The file to write. Default: ${DEFAULT-VALUE}.")
  private Path out;

  @Override
  public Integer call() {
    Installation installation = loadInstallation();
    try {
      PanelFilter panelFilter =
          filter.load(installation, period, Set.of("repo_id", "team", "service"));
      Files.writeString(
          out,
          HtmlReport.of(
              new PanelReader(installation.analyst(), PeopleVisibility.HIDDEN), panelFilter));
      context.terminal(false).log("wrote " + out + ": " + panelFilter);
      return ExitCode.OK;
    } catch (IOException e) {
      throw HooklineException.error(
          "--out: cannot write " + out + "; name a file in a directory that exists and is writable",
          e);
    }
  }
}
