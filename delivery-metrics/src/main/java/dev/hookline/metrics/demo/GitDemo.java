package dev.hookline.metrics.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.findings.FindingStore;
import dev.hookline.importer.git.GitClone;
import dev.hookline.importer.git.RepositoryIdentity;
import dev.hookline.metrics.cli.ImportGitCommand;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.TimeRange;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.PanelResult;
import dev.hookline.reports.panel.Panels;
import dev.hookline.standalone.demo.Demo;
import dev.hookline.standalone.demo.DemoPrinter;
import dev.hookline.standalone.supervisor.ConsoleLink;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Imports a clone, and prints its DORA metrics and the findings. */
final class GitDemo {

  /** The organisation into which the clone is imported, separate from the simulated company. */
  private static final String ORG = "local";

  private static final ZoneId UTC = ZoneId.of("UTC");
  private static final LocalDate MIN_DAY = LocalDate.of(2000, 1, 1);

  private static final String LAST_DEPLOYMENTS =
      """
      SELECT toString(toDate(succeeded_at)) AS day FROM v_deployments
      WHERE org = {org:String} AND repo_id = {repo:UInt64} AND counted
      ORDER BY succeeded_at DESC LIMIT 10""";

  private static final String SERVICES =
      "SELECT DISTINCT service FROM v_services WHERE org = {org:String} AND repo_id = {repo:UInt64}";

  private final CliContext context;
  private final Terminal terminal;
  private final GitClone git;

  GitDemo(CliContext context, Terminal terminal, GitClone git) {
    this.context = context;
    this.terminal = terminal;
    this.git = git;
  }

  /**
   * Starts the local stack and imports the clone. Unless {@code exit} is set, it then blocks until
   * the stack stops.
   */
  void runOnNewStack(boolean exit) throws IOException, InterruptedException {
    try (Supervisor stack = Demo.start(context, terminal)) {
      run(stack.installation(), exit);
      if (exit) {
        stack.muteSteps();
      } else {
        stack.awaitClosed();
      }
    }
  }

  /**
   * Runs the demo on a running installation.
   *
   * @param exit whether the caller will stop the installation afterwards
   */
  void run(Installation installation, boolean exit) throws IOException, InterruptedException {
    long start = System.nanoTime();
    ImportGitCommand.importInto(installation, context, git, ORG, terminal);
    installation.awaitStoredEvents(terminal);
    terminal.log("waiting for the worker to link the commits to the tags");
    Instant now = MetricsDemo.awaitFacts(installation);
    // Compute the findings now, as 'hookline import git' does, so that they can be printed at once.
    installation.writer().ifPresent(writer -> new FindingStore(writer).update(ORG, now));
    terminal.log("imported and computed in " + (System.nanoTime() - start) / 1_000_000_000 + " s");
    RepositoryIdentity repository = countedAs(installation);
    JsonNode days =
        installation
            .analyst()
            .query(Sql.of(LAST_DEPLOYMENTS).bind("org", ORG).bind("repo", repository.id()))
            .path("data");
    PanelFilter filter =
        filter(
            repository,
            days.valueStream().map(row -> LocalDate.parse(row.get("day").asText())).toList());
    if (!days.isEmpty()) {
      Panel dora = Panels.all().get("dora");
      PanelResult result =
          new PanelReader(installation.analyst(), PeopleVisibility.HIDDEN)
              .panelWithWarnings(dora, filter);
      terminal.print("");
      terminal.printLine(dora.title() + " · " + filter);
      terminal.printTable(TextTable.of(result.table()), "no data");
      result.warnings().forEach(warning -> terminal.printLine(warning.line()));
      terminal.printLine(
          "Git knows no incidents, so it shows few failures."
              + " See delivery-metrics/docs/import.md#import-a-clone.");
    }
    List<String> services =
        installation
            .analyst()
            .strings(Sql.of(SERVICES).bind("org", ORG).bind("repo", repository.id()));
    MetricsDemo.printFindings(
        terminal, installation, ORG, services.size() == 1 ? services.get(0) : "");
    printNextSteps(installation, filter, exit);
  }

  /** Returns the repository under which the clone's facts are stored. */
  private RepositoryIdentity countedAs(Installation installation) {
    String name = ImportGitCommand.countedName(installation, git, ORG);
    return new NameLookup(installation.analyst())
        .repositories(ORG).entrySet().stream()
            .filter(known -> known.getKey().equalsIgnoreCase(name))
            .map(known -> new RepositoryIdentity(known.getValue(), known.getKey()))
            .min(Comparator.comparingLong(RepositoryIdentity::id))
            .orElse(git.remote());
  }

  /**
   * Returns a filter for the last 90 days, or for the 90 days up to the newest deployment if there
   * was none in that time. The range is extended back to include all given deployments.
   *
   * @param newestFirst the days of the latest deployments
   */
  private PanelFilter filter(RepositoryIdentity repository, List<LocalDate> newestFirst) {
    LocalDate to = LocalDate.now(UTC).plusDays(1);
    if (!newestFirst.isEmpty() && newestFirst.get(0).isBefore(to.minusDays(90))) {
      to = Collections.max(List.of(MIN_DAY, newestFirst.get(0))).plusDays(1);
    }
    LocalDate from = to.minusDays(90);
    for (LocalDate day : newestFirst) {
      from = day.isBefore(from) ? day : from;
    }
    from = from.isBefore(MIN_DAY) ? MIN_DAY : from;
    Instant start = from.atStartOfDay(UTC).toInstant();
    Instant end = to.atStartOfDay(UTC).toInstant();
    return new PanelFilter(
        ORG, repository.name(), repository.id(), "", "", TimeRange.of(start, end));
  }

  private void printNextSteps(Installation installation, PanelFilter filter, boolean exit) {
    LocalDate from = LocalDate.ofInstant(filter.from(), UTC);
    LocalDate to = LocalDate.ofInstant(filter.to(), UTC);
    String options =
        " --org %s --repo '%s' --from %s --to %s".formatted(ORG, filter.repo(), from, to);
    List<String> commands =
        List.of(
            "explain lead-time" + options,
            "panel slow-changes" + options,
            "catalog suggest --org " + ORG);
    String query =
        "/?org=%s&repo=%s&from=%s&to=%s"
            .formatted(filter.org(), URLEncoder.encode(filter.repo(), UTF_8), from, to);
    DemoPrinter.nextSteps(
        terminal,
        commands,
        installation
            .console()
            .map(page -> ConsoleLink.describe(context, page.resolve(query), /* json= */ false)),
        exit);
  }
}
