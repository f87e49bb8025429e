package dev.hookline.simulator.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.simulator.demo.AlertsDemo;
import dev.hookline.simulator.demo.Demo;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline demo}. */
@Command(
    name = "demo",
    description =
        "Start everything, send four weeks of a simulated company, kill a TaskManager, check the result, and"
            + " print how fast the company delivers.",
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

  @Option(
      names = "--events",
      defaultValue = "2000",
      description = "How many deliveries; ${DEFAULT-VALUE} by default.")
  private int events;

  @Option(
      names = "--rate",
      defaultValue = "0",
      description = "Deliveries a second; unthrottled by default.")
  private double rate;

  @Option(names = "--exit", description = "Stop everything at the end instead of staying up.")
  private boolean exit;

  @Option(
      names = "--seed",
      description = "The seed of the simulated history; different in each run by default.")
  private @Nullable Long seed;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  DemoCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (events < 1 || rate < 0) {
      throw HooklineException.error(
          "--events must be 1 or more and --rate 0 or more; got " + events + " and " + rate);
    }
    Optional<Installation> remote =
        installationOption.given(context).map(file -> installationOption.load(context));
    return new Demo(context, remote, context.terminal(json), events, rate, seed, exit).run();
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
