package dev.hookline.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.ExitCode;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ServerType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A benchmark that starts real processes with new data. Only their logs are kept. */
@Command(
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    footer = "%nExit code: 0 if all goals are met, 1 if one is missed, 2 without a measurement.")
public abstract class Benchmark implements Callable<Integer> {

  /** The checkout. */
  protected static final Path ROOT = Path.of(System.getProperty("hookline.root", "."));

  /** The built distribution. */
  protected static final Path DIST = ROOT.resolve("target/dist");

  /** Collects the figures. */
  protected final Report report = new Report();

  @Spec private CommandSpec spec;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  /** Starts the processes in an empty directory, measures, and stops them. */
  protected abstract void measure(DataDirectory directory) throws IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    Path directory = ROOT.resolve("target/bench").resolve(spec.name());
    FileTree.delete(directory);
    Files.createDirectories(directory);
    try {
      measure(new DataDirectory(directory));
    } finally {
      for (ServerType server : ServerType.values()) {
        FileTree.delete(directory.resolve(server.label()));
      }
    }
    List<String> lines =
        json ? List.of(new ObjectMapper().writeValueAsString(report)) : report.text();
    lines.forEach(spec.commandLine().getOut()::println);
    return report.met() ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  /** Logs the current step. */
  protected final void progress(String step) {
    spec.commandLine().getErr().println("bench: " + step);
  }

  /** Validates the lower bound of an option. */
  protected static void requireAtLeast(String option, long value, long min) {
    if (value < min) {
      throw new BenchException(option + " must be at least " + min + "; got " + value);
    }
  }

  /** Returns a wait that polls in the calling thread, and ignores other threads' exceptions. */
  public static ConditionFactory poll(String what, Duration interval, Duration timeout) {
    return Awaitility.await(what)
        .atMost(timeout)
        .pollInterval(interval)
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }
}
