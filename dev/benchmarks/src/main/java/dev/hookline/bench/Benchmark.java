package dev.hookline.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CliContext;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.supervisor.StackSettings;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base class of the {@code hookline bench} subcommands. A benchmark starts real processes in an
 * empty data directory, and deletes the servers' data afterwards but keeps their logs.
 */
@Command(
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    footer = "%nExit code 0: all goals are met; 1: a goal is missed; 2: nothing was measured.")
public abstract class Benchmark implements Callable<Integer> {

  /** The root directory of the checkout. */
  protected static final Path ROOT = Path.of(System.getProperty("hookline.root", "."));

  /** The built distribution. */
  protected static final Path DIST = ROOT.resolve("target/dist");

  /** The report to which the benchmark adds its measurements. */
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

  protected final void progress(String step) {
    spec.commandLine().getErr().println("bench: " + step);
  }

  protected static void requireAtLeast(String option, long value, long min) {
    if (value < min) {
      throw HooklineException.error(option + " must be at least " + min + "; got " + value);
    }
  }

  /**
   * Starts the whole product, as {@code hookline up} does, with the given gateway settings file.
   */
  protected static Supervisor startStack(DataDirectory directory, Path gatewaySettings) {
    CliContext context =
        new CliContext(System.getenv(), ROOT, DIST, directory.root(), System.err, System.err)
            .with(StackSettings.SYNC, "true")
            .with(StackSettings.OPEN_CONSOLE, "true")
            // the memory goal, and the worker's heap in a container
            .withDefault("HOOKLINE_WORKER_HEAP", "1g");
    return Supervisor.start(context, gatewaySettings, context.terminal(false)).requireJob();
  }

  /** Returns the resident memory of a running process in MiB. */
  protected static long residentMib(long pid) {
    try {
      String pages = Files.readString(Path.of("/proc/" + pid + "/statm")).split(" ", 3)[1];
      return Long.parseLong(pages) / 256;
    } catch (IOException e) {
      throw HooklineException.error("process " + pid + " has died; see target/bench", e);
    }
  }

  /** Returns the seconds that have elapsed since the given {@link System#nanoTime} value. */
  public static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
