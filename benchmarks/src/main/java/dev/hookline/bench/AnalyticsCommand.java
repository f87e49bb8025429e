package dev.hookline.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.analytics.AnalyticsBench;
import dev.hookline.bench.analytics.AnalyticsReport;
import dev.hookline.bench.analytics.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code hookline bench analytics}. */
@Command(
    name = "analytics",
    description = "Measure what the metrics add to inserts, their refresh, and the panels.",
    footer = {
      "",
      "It generates two years of an organisation with 500 people and 200 repositories.",
      "Exit code: 0 if all goals are met, 1 if one is missed, 2 without a measurement."
    },
    mixinStandardHelpOptions = true,
    showDefaultValues = true)
final class AnalyticsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Option(names = "--events", paramLabel = "N", description = "About how many events.")
  private long events = 10_000_000;

  @Option(
      names = "--full-bodies",
      description = "Give GitHub's bodies their real size, about 10 kB instead of 1 kB.")
  private boolean fullBodies;

  @Option(
      names = "--block-bytes",
      paramLabel = "N",
      description = "A block ends at this size or at 10,000 rows. The sink's default is 8000000.")
  private int blockBytes = 128_000_000;

  @Option(names = "--keep", description = "Keep the tables in the folder.")
  private boolean keep;

  @Option(names = "--folder", paramLabel = "PATH", description = "For data and logs.")
  private Path folder = Path.of(System.getProperty("hookline.root", "."), "target", "bench");

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    AnalyticsReport report =
        new AnalyticsBench(
                new Workload(events, fullBodies, blockBytes, 3, 9),
                folder,
                keep,
                line -> spec.commandLine().getErr().println("bench: " + line))
            .run();
    if (json) {
      spec.commandLine().getOut().println(new ObjectMapper().writeValueAsString(report));
    } else {
      report.text().forEach(spec.commandLine().getOut()::println);
    }
    return report.met() ? 0 : 1;
  }
}
