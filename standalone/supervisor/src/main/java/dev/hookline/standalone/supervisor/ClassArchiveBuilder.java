package dev.hookline.standalone.supervisor;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.HooklineMain;
import dev.hookline.standalone.servers.launch.ClassArchive;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the missing class data archives once a stack is ready. Its child processes end with the
 * supervisor, in which case the next start builds the rest.
 */
public final class ClassArchiveBuilder {
  private static final List<String> LIBS =
      List.of("standalone", "gateway", "kafka", "flink", "worker", "console");

  /** The commands whose classes go into the archive that all commands use. */
  private static final List<List<String>> SAMPLE_COMMANDS =
      List.of(List.of("status"), List.of("query", "SELECT 1"), List.of("--help"));

  private ClassArchiveBuilder() {}

  /** Builds one archive after the other in a background thread. */
  public static void start(CliContext context) {
    Thread thread = new Thread(() -> build(context), "class-archives");
    thread.setDaemon(true);
    thread.start();
  }

  private static void build(CliContext context) {
    SAMPLE_COMMANDS.forEach(arguments -> recordClasses(context, arguments));
    Path libs = context.dist().resolve("lib");
    LIBS.forEach(name -> ClassArchive.of(libs.resolve(name)).buildAtLowestPriority());
  }

  private static void recordClasses(CliContext context, List<String> arguments) {
    Path lib = context.dist().resolve("lib/standalone");
    ClassArchive archive = ClassArchive.of(lib);
    List<String> options = archive.options();
    if (archive.recordings().isEmpty()) {
      return;
    }
    List<String> command =
        new ArrayList<>(
            Jvm.command("32m", "256m", List.of(lib, lib.resolveSibling("application"))));
    command.addAll(options);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", HooklineMain.class.getName()));
    command.addAll(arguments);
    try (ChildProcess process =
        ChildProcess.builder("hookline", command)
            .environment(Map.of("HOOKLINE_HOME", context.home().toString()))
            .log(Path.of("/dev/null"))
            .start()) {
      process.awaitExit(Duration.ofMinutes(1));
    }
  }
}
