package dev.hookline.cli.command;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.GatewaySender;
import dev.hookline.config.Secret;
import dev.hookline.reconciler.GitHubReconciler;
import dev.hookline.reconciler.GitLabReconciler;
import dev.hookline.reconciler.HookCompleteness;
import dev.hookline.reconciler.ReconcileResult;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.GitHubApi;
import dev.hookline.reconciler.api.GitLabApi;
import dev.hookline.status.DeliveryGap;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline reconcile}: recovers the webhooks from GitHub or GitLab that never arrived. */
@Command(
    name = "reconcile",
    description = "Find the deliveries that never arrived, and have them sent again.",
    footer = {
      "",
      "The worker also does this every 10 minutes. The exit code is 1 if a webhook has a"
          + " problem that a redelivery cannot fix."
    })
public final class ReconcileCommand extends InstallationCommand {

  @Mixin private ApiOptions options;

  @Parameters(paramLabel = "SOURCE", description = "github or gitlab; jira with --accept-loss.")
  private String source;

  @Option(
      names = "--repos",
      split = ",",
      paramLabel = "NAME",
      description =
          "Check the webhooks of these repositories. By default, all repositories are"
              + " checked if there is no webhook at a higher level, such as the organisation's.")
  private List<String> repositories = new ArrayList<>();

  @Option(
      names = "--accept-loss",
      description = "For jira: the same as 'hookline gaps accept --source jira'.")
  private boolean acceptsLoss;

  @Override
  public Integer call() throws InterruptedException {
    if (source.equals("jira") != acceptsLoss) {
      throw HooklineException.error(
          acceptsLoss
              ? "--accept-loss is only for jira"
              : "Jira lists no deliveries; import what is missing, or pass --accept-loss (docs/connect/jira.md#retries)");
    }
    if (acceptsLoss) {
      return acceptLoss();
    }
    if (!List.of("github", "gitlab").contains(source)) {
      throw HooklineException.error("SOURCE must be github or gitlab; got '" + source + "'");
    }

    Terminal terminal = context.terminal(false);
    ApiConfig config = options.load(context, source);
    String org = options.org(config);
    Installation installation = loadInstallation();
    ClickHouseClient writer = installation.requireWriter();

    ReconcileResult result =
        source.equals("github")
            ? reconcileGitHub(config.github(), org, writer, terminal)
            : reconcileGitLab(config.gitlab(), org, installation, terminal);
    terminal.print(
        "compared %s deliveries, %s %s redeliveries"
            .formatted(
                result.compared(),
                source.equals("github") ? "asked for" : "sent",
                result.redelivered()));
    HookCompleteness.read(writer).stream()
        .filter(hook -> hook.org().equals(org) && hook.source().equals(source))
        .forEach(hook -> terminal.print(hook.text()));
    result.problems().forEach(terminal::log);
    return result.problems().isEmpty() ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  private int acceptLoss() {
    String org = options.org(options.load(context, source));
    ClickHouseClient writer = loadInstallation().requireWriter();
    Terminal terminal = context.terminal(false);
    List<DeliveryGap> gaps = DeliveryGap.openOf(writer, org, source);
    for (DeliveryGap gap : gaps) {
      gap.close(writer);
      terminal.print(
          "accepted that changes between %s and %s may be missing"
              .formatted(gap.startedAt(), gap.endedAt()));
    }
    if (gaps.isEmpty()) {
      terminal.print(org + " has no open gap");
    }
    return ExitCode.OK;
  }

  private ReconcileResult reconcileGitHub(
      ApiConfig.GitHub github, String org, ClickHouseClient writer, Terminal terminal) {
    GitHubApi api = new GitHubApi(github, org, Sleeper.SYSTEM, terminal::log);
    try (Progress progress = terminal.progress("reconcile")) {
      progress.accept("querying GitHub");
      return new GitHubReconciler(api, org, writer, Sleeper.SYSTEM).run(repositories);
    }
  }

  private ReconcileResult reconcileGitLab(
      ApiConfig.GitLab gitlab, String org, Installation installation, Terminal terminal)
      throws InterruptedException {
    GitLabApi api = new GitLabApi(gitlab, org, Sleeper.SYSTEM, terminal::log);
    Secret secret = new Secret(installation.webhookSecret(org, source, context.environment()));
    GatewaySender gateway =
        new GatewaySender(installation.gateway(), secret, Sleeper.SYSTEM, terminal::log);
    terminal.log("querying GitLab; the first run reads 7 days of deliveries");
    ReconcileResult result =
        new GitLabReconciler(api, org, installation.requireWriter(), gateway::offer)
            .run(repositories, () -> installation.awaitStoredEvents(terminal));
    if (result.redelivered() > 0) {
      installation.awaitStoredEvents(terminal);
    }
    return result;
  }
}
