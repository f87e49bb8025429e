package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.importer.reconcile.HookCompleteness;
import dev.hookline.importer.reconcile.Reconciler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline reconcile}. */
@Command(
    name = "reconcile",
    description = "Find the deliveries that never arrived, and have GitHub send them again.",
    footer = {
      "",
      "The worker does this every 10 minutes. Exit code 1 if a hook has a problem that a redelivery cannot fix."
    },
    mixinStandardHelpOptions = true)
public final class ReconcileCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption installationOption;
  @Mixin private ApiOptions options;

  @Parameters(paramLabel = "SOURCE", description = "github.")
  private String source;

  @Option(
      names = "--repos",
      split = ",",
      paramLabel = "NAME",
      description =
          "Repositories with hooks of their own. Default: all, if there is no other hook.")
  private List<String> repositories = new ArrayList<>();

  ReconcileCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (!source.equals("github")) {
      throw HooklineException.error("SOURCE must be github; got '" + source + "'");
    }

    Terminal terminal = context.terminal(false);
    ApiConfig config = options.load(context, source);
    String org = options.org(config);
    GitHubApi api = new GitHubApi(config.github(), org, Sleeper.SYSTEM, terminal::log);
    ClickHouseClient writer = installationOption.load(context).requireWriter();

    Reconciler.Result result;
    try (Progress progress = terminal.progress("reconcile")) {
      progress.setStep("querying GitHub");
      result = new Reconciler(api, org, writer, Sleeper.SYSTEM).run(repositories);
    }
    terminal.print(
        "compared %s deliveries, asked for %s redeliveries"
            .formatted(result.compared(), result.redelivered()));
    HookCompleteness.read(writer).stream()
        .filter(hook -> hook.org().equals(org))
        .forEach(hook -> terminal.print(hook.text()));
    result.problems().forEach(terminal::log);
    return result.problems().isEmpty() ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }
}
