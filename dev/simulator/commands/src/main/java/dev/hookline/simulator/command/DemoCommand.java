package dev.hookline.simulator.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.importer.git.GitClone;
import dev.hookline.metrics.cli.CloneOptions;
import dev.hookline.simulator.demo.AlertsDemo;
import dev.hookline.simulator.demo.Demo;
import dev.hookline.simulator.demo.GitDemo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline demo}. */
@Command(
    name = "demo",
    description = "Start everything with a simulated company, and prove the counts.",
    footer = {
      "",
      "With --installation it only sends and checks, and starts or kills nothing;"
          + " no other sender may send meanwhile.",
      "Exit code 0 when the rows match Kafka and the sender's history, and the kill interrupted a"
          + " checkpoint (not checked with --installation), 1 when a check failed, 2 when the result is inconclusive."
    },
    mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption installationOption;
  @Mixin private CloneOptions cloneOptions;

  @Option(
      names = "--git",
      paramLabel = "DIR",
      description =
          "Import this clone instead, and print its DORA metrics. Uses a stack that is up.")
  private @Nullable Path clone;

  @Option(
      names = "--events",
      description = "Send only the N newest deliveries. Default: all that are not stored yet.")
  private @Nullable Integer events;

  @Option(names = "--exit", description = "Stop everything at the end instead of staying up.")
  private boolean exit;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  DemoCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (clone != null) {
      return showClone(clone);
    }
    if (events != null && events < 1) {
      throw HooklineException.error("--events must be 1 or more; got " + events);
    }
    Demo demo = new Demo(context, context.terminal(json), events);
    return installationOption.given(context).isPresent()
        ? demo.runOn(installationOption.load(context))
        : demo.runOnNewStack(exit);
  }

  private int showClone(Path directory) throws IOException, InterruptedException {
    if (json) {
      throw HooklineException.error("--git prints only text; use 'hookline import git --json'");
    }
    Terminal terminal = context.terminal(false);
    try (GitClone git = cloneOptions.open(directory, terminal)) {
      GitDemo demo = new GitDemo(context, terminal, git);
      if (installationOption.given(context).isPresent()
          || LocalInstallation.find(context).isPresent()) {
        demo.run(installationOption.load(context), /* exit= */ false);
      } else {
        demo.runOnNewStack(exit);
      }
    }
    return ExitCode.OK;
  }

  @Command(
      name = "alerts",
      description =
          "Fail a deployment, kill the worker while it reports that, and count the messages.",
      mixinStandardHelpOptions = true)
  int alerts() throws IOException, InterruptedException {
    return AlertsDemo.run(context);
  }
}
