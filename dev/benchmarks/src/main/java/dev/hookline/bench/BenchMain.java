package dev.hookline.bench;

import dev.hookline.bench.job.LargeStateBench;
import dev.hookline.bench.sink.SinkBench;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code hookline bench} command. It has its own class path, because it needs Flink. */
@Command(
    name = "bench",
    description = "Measure throughput, latency and memory.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      CommandsBench.class,
      EndToEndBench.class,
      LargeStateBench.class,
      QueriesBench.class,
      SinkBench.class,
      SustainedBench.class
    })
public final class BenchMain {

  private BenchMain() {}

  public static void main(String[] arguments) {
    CommandLine commandLine = new CommandLine(new BenchMain());
    commandLine.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          command.getErr().println("hookline bench: " + failure.getMessage());
          if (!(failure instanceof HooklineException)) {
            failure.printStackTrace(command.getErr());
          }
          return ExitCode.ERROR;
        });
    System.exit(commandLine.execute(arguments));
  }
}
