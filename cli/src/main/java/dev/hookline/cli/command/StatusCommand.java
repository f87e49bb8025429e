package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.status.OrganisationStatus;
import dev.hookline.cli.status.StatusReport;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.panels.SourceSummary;
import dev.hookline.panels.SourceSummaryReader;
import dev.hookline.status.Component;
import dev.hookline.status.Status;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code hookline status}: reports the health of the components and whether the data is complete.
 */
@Command(
    name = "status",
    description = "Show what is running, and whether the data is complete.",
    footer = {
      "",
      "The exit code is 1 if the job or any component except Redis is not up, if a partition"
          + " is stalled, or if data is missing or wrong. Otherwise it is 0."
    })
public final class StatusCommand extends JsonCommand {

  @Option(names = "--all", description = "List every organisation, webhook and secret.")
  private boolean all;

  @Override
  public Integer call() {
    Terminal terminal = terminal();
    boolean named = installationOption.given(context).isPresent();
    Optional<LocalInstallation> local = named ? Optional.empty() : LocalInstallation.find(context);
    if (!named && local.isEmpty()) {
      terminal.print(
          "no stack is up in %s: '%s up --detach' starts one"
              .formatted(context.home(), CliContext.COMMAND));
      terminal.result(object("up", false));
      return ExitCode.CHECK_FAILED;
    }
    local
        .map(LocalInstallation::phase)
        .filter(phase -> !phase.equals("ready"))
        .ifPresent(phase -> terminal.log("the stack is " + phase));
    Installation installation = loadInstallation();
    List<String> localOutages = local.map(LocalInstallation::outages).orElse(List.of());
    StatusReport report;
    try (Progress progress = terminal.progress("checking")) {
      progress.accept("all components");
      Status status = installation.status();
      local.flatMap(LocalInstallation::fullDisk).ifPresent(status::warn);
      localOutages.forEach(status::warn);
      warnOfUnreadableData(status, installation);
      OrganisationStatus organisations =
          OrganisationStatus.read(status, installation.auditor(), status::warn);
      report =
          new StatusReport(
              installation,
              status,
              organisations,
              local.map(LocalInstallation::processes).orElse(List.of()));
    }
    report.lines(all).forEach(terminal::printLine);
    if (isJson()) {
      terminal.result(report.json());
    }
    boolean healthy =
        report.status().isHealthy() && report.organisations().known() && localOutages.isEmpty();
    return healthy ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  /**
   * Adds warnings about stored events whose id or time could not be read. These checks are not part
   * of {@link Status}, because the web page polls the status every second.
   */
  private static void warnOfUnreadableData(Status status, Installation installation) {
    if (status.isUp(Component.CLICKHOUSE)) {
      try {
        for (SourceSummary source :
            new SourceSummaryReader(installation.auditor()).read("", status.gatewaySettings())) {
          for (String warning : List.of(source.idWarning(), source.timeWarning())) {
            if (!warning.isEmpty()) {
              status.warn(source.org() + "/" + source.source() + ": " + warning);
            }
          }
        }
      } catch (HooklineException e) {
        status.warn("the sources are unknown: " + e.getMessage());
      }
    }
  }
}
