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
      "With --installation nothing is started and nothing killed: the sender and the checks alone, and"
          + " no other sender may send meanwhile.",
      "Exit code 0 when the audit and the sender's own history are good and the kill was one in a"
          + " checkpoint (with --installation the first two), 1 when something is wrong, 2 when it could not be decided."
    },
    mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption target;

  @Option(
      names = "--events",
      defaultValue = "2000",
      description = "How many deliveries; ${DEFAULT-VALUE} unless given.")
  private int events;

  @Option(
      names = "--rate",
      defaultValue = "0",
      description = "Deliveries a second; as fast as they are answered unless given.")
  private double rate;

  @Option(names = "--exit", description = "Stop everything at the end instead of staying up.")
  private boolean exit;

  @Option(
      names = "--seed",
      description = "Of the company's history; another one in each run unless given.")
  private Long seed;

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
    Optional<Installation> remote = target.given(context).map(file -> target.load(context));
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
