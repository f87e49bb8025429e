package dev.hookline.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ServerType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A benchmark on real processes with new data. Only their logs stay. */
@Command(
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    footer = {
      "",
      "Exit code: 0 if all goals are met, 1 if one is missed, 2 without a measurement."
    })
public abstract class StackBench implements Callable<Integer> {
  /** The checkout. */
  protected static final Path ROOT = Path.of(System.getProperty("hookline.root", "."));

  /** What the build has made. */
  protected static final Path DIST = ROOT.resolve("target/dist");

  @Spec private CommandSpec spec;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  /** Starts what it needs in an empty folder, measures, and stops it. */
  protected abstract void measure(DataDirectory folder, Report report)
      throws IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    Path folder = ROOT.resolve("target/bench").resolve(spec.name());
    FileTree.delete(folder);
    Files.createDirectories(folder);
    Report report = new Report();
    try {
      measure(new DataDirectory(folder), report);
    } finally {
      for (ServerType part : ServerType.values()) {
        FileTree.delete(folder.resolve(part.label()));
      }
    }
    List<String> lines =
        json ? List.of(new ObjectMapper().writeValueAsString(report)) : report.text();
    lines.forEach(spec.commandLine().getOut()::println);
    return report.met() ? 0 : 1;
  }

  /** Prints what is being done. */
  protected final void progress(String step) {
    spec.commandLine().getErr().println("bench: " + step);
  }

  /** Refuses an option that is too small for a measurement. */
  public static void requireAtLeast(String option, long value, long least) {
    if (value < least) {
      throw new BenchFailure(option + " must be at least " + least + "; got " + value);
    }
  }
}
