package dev.hookline.bench;

import dev.hookline.bench.analytics.AnalyticsBench;
import dev.hookline.bench.gateway.GatewayBench;
import dev.hookline.bench.job.PipelineBench;
import dev.hookline.bench.sink.SinkBench;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The {@code hookline bench} command. It runs in its own process, because it needs Flink's classes.
 */
@Command(
    name = "bench",
    description = "Measure throughput, latency and memory.",
    footer = {
      "",
      "'hookline bench freshness' measures the time from the gateway's 2xx to the row in v_events."
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {GatewayBench.class, PipelineBench.class, SinkBench.class, AnalyticsBench.class})
public final class BenchMain {
  /** Exit code without a measurement. */
  private static final int NOT_MEASURED = 2;

  private BenchMain() {}

  /**
   * Runs the command and exits: with 0 if all goals are met, 1 if one is missed, 2 without a
   * measurement.
   */
  public static void main(String[] arguments) {
    CommandLine line = new CommandLine(new BenchMain());
    line.setExecutionStrategy(
        parsed -> {
          if (!parsed.hasSubcommand()
              && !parsed.isUsageHelpRequested()
              && !parsed.isVersionHelpRequested()) {
            line.usage(line.getErr());
            return NOT_MEASURED;
          }
          return new CommandLine.RunLast().execute(parsed);
        });
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          PrintWriter err = command.getErr();
          err.println("hookline bench: " + failure.getMessage());
          if (!(failure instanceof BenchFailure)) {
            failure.printStackTrace(err);
          }
          return NOT_MEASURED;
        });
    System.exit(line.execute(arguments));
  }
}
