package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.ApiException;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.importer.reconcile.HookCompleteness;
import dev.hookline.importer.reconcile.Reconciler;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
      "See docs/reconcile.md. Exit code 1 if a hook has a problem that a redelivery cannot fix."
    },
    mixinStandardHelpOptions = true)
public final class ReconcileCommand implements Callable<Integer> {
  private static final int MAX_MINUTES = 24 * 60;

  private final CliContext context;
  private final Sleeper sleeper;

  @Mixin private InstallationOption target;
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

  @Option(
      names = "--every",
      paramLabel = "MINUTES",
      description = "Keep running, with this pause. Default: once.")
  private Integer minutes;

  ReconcileCommand(CliContext context) {
    this(context, Sleeper.SYSTEM);
  }

  ReconcileCommand(CliContext context, Sleeper sleeper) {
    this.context = context;
    this.sleeper = sleeper;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!source.equals("github")) {
      throw HooklineException.error("SOURCE must be github; got '" + source + "'");
    }
    if (minutes != null && (minutes < 1 || minutes > MAX_MINUTES)) {
      throw HooklineException.error(
          "--every must be 1 to " + MAX_MINUTES + " minutes; got " + minutes);
    }
    Terminal terminal = context.terminal(false);
    ApiConfig config = options.load(context);
    String org = options.org(config);
    GitHubApi api = new GitHubApi(config.github(), org, sleeper, terminal::note);
    ClickHouseClient writer = target.load(context).requireWriter();
    if (minutes == null) {
      return once(api, org, writer, terminal);
    }
    while (true) {
      terminal.note("run of " + Instant.now().truncatedTo(ChronoUnit.SECONDS));
      try {
        once(api, org, writer, terminal);
      } catch (ApiException | HooklineException e) {
        terminal.note(e.getMessage() + "; next run in " + minutes + " min");
      }
      sleeper.sleep(Duration.ofMinutes(minutes));
    }
  }

  private int once(GitHubApi api, String org, ClickHouseClient writer, Terminal terminal) {
    Reconciler.Result result;
    try (Progress progress = terminal.progress("reconcile")) {
      progress.at("asking GitHub");
      result = new Reconciler(api, org, writer, sleeper).run(repositories);
    }
    terminal.say(
        "compared %s deliveries, asked for %s redeliveries"
            .formatted(result.compared(), result.redelivered()));
    HookCompleteness.read(writer).stream()
        .filter(hook -> hook.org().equals(org))
        .forEach(hook -> terminal.say(hook.text()));
    result.problems().forEach(terminal::note);
    return result.problems().isEmpty() ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }
}
