package dev.hookline.metrics.demo;

import static dev.hookline.simulator.acme.AcmeHistory.ORG;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress;
import dev.hookline.findings.FindingScheduler;
import dev.hookline.importer.git.GitClone;
import dev.hookline.metrics.cli.CloneOptions;
import dev.hookline.metrics.cli.FindingsCommand;
import dev.hookline.metrics.cli.catalog.CatalogTable;
import dev.hookline.reports.api.FindingsAnswer;
import dev.hookline.reports.setup.CatalogDocument;
import dev.hookline.simulator.acme.AcmeHistory;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.demo.AlertScenario;
import dev.hookline.standalone.demo.DemoPlugin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Adds the simulated company's catalog and findings to {@code hookline demo}, and implements its
 * {@code --git} option.
 */
public final class MetricsDemo implements DemoPlugin {

  private static final Duration WORKER_TIMEOUT = Duration.ofMinutes(5);

  @Mixin private CloneOptions cloneOptions = new CloneOptions();

  @Option(
      names = "--git",
      paramLabel = "DIR",
      description =
          "Import this git clone instead of simulating a company, and print its DORA"
              + " metrics. If a stack is already running, it is used.")
  private @Nullable Path clone;

  @Override
  public boolean runInstead(
      CliContext context, InstallationOption installation, boolean exit, boolean json)
      throws IOException, InterruptedException {
    if (clone == null) {
      return false;
    }
    if (json) {
      throw HooklineException.error("--git prints only text; use 'hookline import git --json'");
    }
    Terminal terminal = context.terminal(false);
    try (GitClone git = cloneOptions.open(clone, terminal)) {
      GitDemo demo = new GitDemo(context, terminal, git);
      if (installation.given(context).isPresent() || LocalInstallation.find(context).isPresent()) {
        demo.run(installation.load(context), /* exit= */ false);
      } else {
        demo.runOnNewStack(exit);
      }
    }
    return true;
  }

  /**
   * Applies the demo's catalog, unless the organisation already has one. The demo needs it to
   * assign past work to teams, because a membership webhook does not say when the person joined.
   */
  @Override
  public void prepare(Installation installation) throws IOException {
    if (installation.writer().isEmpty()) {
      return;
    }
    CatalogTable table = new CatalogTable(installation);
    CatalogTable.Stored stored = table.read(ORG);
    if (stored.version() == 0) {
      table.replace(stored, catalog());
    }
  }

  private static CatalogDocument catalog() throws IOException {
    Path file = Files.createTempFile("demo-catalog", ".yaml");
    try (InputStream yaml = MetricsDemo.class.getResourceAsStream("/demo-catalog.yaml")) {
      return CatalogDocument.load(Files.write(file, yaml.readAllBytes()));
    } finally {
      Files.delete(file);
    }
  }

  @Override
  public void awaitResults(Installation installation, Terminal terminal)
      throws InterruptedException {
    terminal.log("waiting for the worker to compute the metrics");
    awaitFacts(installation);
    ClickHouseClient analyst = installation.analyst();
    FactProgress facts = new FactProgress(analyst);
    if (!Sleeper.SYSTEM.pollUntil(
        Sleeper.SYSTEM.nanoTime() + WORKER_TIMEOUT.toNanos(),
        Duration.ofSeconds(1),
        () -> !FindingScheduler.due(analyst, facts.read().now()).containsKey(ORG))) {
      throw HooklineException.error(
          "the worker has not computed the findings: see 'hookline status'");
    }
  }

  /**
   * Waits until the facts include all objects that are stored now, and returns the time on
   * ClickHouse's clock. Throws after a timeout.
   */
  static Instant awaitFacts(Installation installation) {
    FactProgress facts = new FactProgress(installation.analyst());
    Instant now = facts.read().now();
    FactProgress.Reading reading =
        facts.await(FactProgress.ALL, now, WORKER_TIMEOUT, Sleeper.SYSTEM, step -> {});
    if (!reading.includes(now)) {
      throw HooklineException.error(reading.describe() + " " + FactProgress.ADVICE);
    }
    return reading.now();
  }

  @Override
  public void printResults(Installation installation, Terminal terminal) {
    printFindings(terminal, installation, ORG, "");
  }

  /** Prints the findings of one service, or all findings if {@code service} is empty. */
  static void printFindings(
      Terminal terminal, Installation installation, String org, String service) {
    terminal.print("");
    FindingsCommand.print(
        terminal, org, FindingsAnswer.read(installation.analyst(), org, service, ""));
  }

  @Override
  public List<String> commandsToTry() {
    return List.of(
        "where " + AcmeHistory.TICKET + " --org acme      # is this ticket live?",
        "panel services --org acme     # the DORA metrics of each service",
        "explain lead-time --org acme  # the changes behind that number");
  }

  @Override
  public AlertScenario alertScenario() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation(ORG, 7, webhooks::add);
    SimulatedRepository repository = acme.repository("checkout-demo");
    SimulatedCommit commit = repository.commit(acme.user("ada"), now.minusSeconds(600), "README");
    repository.deploy(now.minusSeconds(60), "production", commit.sha()).status(now, "failure");
    return new AlertScenario(
        "reports a failed production deployment", "The deployment of acme/checkout-demo", webhooks);
  }
}
