package dev.hookline.chaos;

import dev.hookline.chaos.hosts.PrivateNetwork;
import dev.hookline.chaos.mutants.Mutants;
import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.run.ChaosReport;
import dev.hookline.chaos.run.ChaosRun;
import dev.hookline.chaos.run.ChaosSettings;
import dev.hookline.chaos.run.FaultKinds;
import dev.hookline.chaos.run.Schedule;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.DirectoryLock;
import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code hookline chaos} command; see chaos-tests/README.md. */
@Command(
    name = "chaos",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Inject faults into real processes under load, and check every delivery.",
    footer = {
      "",
      "Exit code: 0 passed, 1 failed, 2 inconclusive.",
      "After a failure, the logs, thread dumps, history and tables are kept in target/chaos/<seed>."
    })
public final class ChaosMain implements Callable<Integer> {

  private static final int MAX_SCHEDULES = 10_000;
  private static final int MAX_MINUTES = 7 * 24 * 60;

  @Spec private CommandSpec spec;

  @Option(names = "--seed", paramLabel = "S", description = "The first seed (default: 1).")
  private long seed = 1;

  @Option(
      names = "--schedules",
      paramLabel = "N",
      description =
          "The number of fault schedules to run (default: 3, or with --minutes as many as fit).")
  private Integer schedules;

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "Do not start another schedule after this many minutes.")
  private Integer minutes;

  @Option(
      names = "--faults",
      paramLabel = "KIND",
      split = ",",
      description =
          "Inject only these kinds of fault (default: all that do not destroy data):"
              + " ${COMPLETION-CANDIDATES}.",
      completionCandidates = Labels.class)
  private List<String> faults = List.of();

  @Option(
      names = "--hosts",
      description =
          "Run each process in its own network namespace, which adds network partitions"
              + " and clock skew to the faults. Needs root and nftables.")
  private boolean hosts;

  @Option(
      names = "--mutants",
      description =
          "Test the checkers by running them against deliberately broken versions of Hookline.")
  private boolean mutants;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the report to this file as JSON.")
  private Path reportFile;

  @Option(names = "--json", description = "Print the report as JSON.")
  private boolean json;

  private ChaosMain() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  private static CommandLine commandLine() {
    return new CommandLine(new ChaosMain())
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              if (failure instanceof HooklineException known) {
                command.getErr().println("hookline: " + known.getMessage());
                return known.exitCode();
              }
              throw failure;
            })
        .setParameterExceptionHandler(
            (failure, arguments) -> {
              failure.getCommandLine().getErr().println("hookline: " + failure.getMessage());
              return ExitCode.ERROR;
            });
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (mutants) {
      rejectOptionsOfSchedules();
    }
    ChaosSettings settings = settings();
    if (hosts && !PrivateNetwork.isEntered()) {
      return runInPrivateNetwork();
    }
    DirectoryLock lock = lock(settings.directory());
    try (lock) {
      ChaosReport report =
          mutants
              ? runMutants(settings)
              : new ChaosRun(settings, next -> schedule(next, settings.kinds()), this::progress)
                  .run(this::save);
      save(report);
      spec.commandLine().getOut().println(json ? report.json() : report.text().stripTrailing());
      return report.exitCode();
    }
  }

  private Schedule schedule(long scheduleSeed, List<FaultKind> kinds) {
    return hosts ? Schedule.onHosts(scheduleSeed, kinds) : Schedule.of(scheduleSeed, kinds);
  }

  /**
   * Runs this command again in a new JVM with its own network namespace, where it may create
   * simulated hosts, and returns that JVM's exit code.
   */
  private int runInPrivateNetwork() throws IOException, InterruptedException {
    List<String> arguments = spec.commandLine().getParseResult().originalArgs();
    try {
      List<String> command = PrivateNetwork.command(ChaosMain.class, arguments, this::progress);
      return new ProcessBuilder(command).inheritIO().start().waitFor();
    } catch (StandaloneException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
  }

  private void rejectOptionsOfSchedules() {
    for (String option : List.of("--schedules", "--minutes", "--faults", "--hosts")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw HooklineException.error(
            "--mutants runs no schedule; remove " + option + " or --mutants");
      }
    }
  }

  /** Locks the directory, because a second run would delete the first run's stack. */
  private static DirectoryLock lock(Path directory) {
    try {
      return DirectoryLock.take(directory);
    } catch (StandaloneException e) {
      throw HooklineException.error(
          "a checkout allows one chaos run at a time: " + e.getMessage(), e);
    }
  }

  private ChaosReport runMutants(ChaosSettings settings) throws InterruptedException {
    ChaosReport report = new ChaosReport(seed, settings.root());
    try {
      report.add(Mutants.run(seed, settings.directory().resolve("mutants"), settings.dist()));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw HooklineException.error("cannot run the mutants: " + e, e);
    }
    report.complete();
    return report;
  }

  private void save(ChaosReport report) {
    if (reportFile != null) {
      report.write(reportFile);
    }
  }

  private void progress(String line) {
    spec.commandLine().getErr().printf("%tT %s%n", LocalTime.now(ZoneId.systemDefault()), line);
  }

  private ChaosSettings settings() {
    requireRange("--schedules", schedules, MAX_SCHEDULES);
    requireRange("--minutes", minutes, MAX_MINUTES);
    Path root = Path.of(System.getProperty("hookline.root", "")).toAbsolutePath();
    Path dist = Path.of(System.getProperty("hookline.dist", root + "/target/dist"));
    return new ChaosSettings(
        seed,
        Objects.requireNonNullElse(schedules, minutes == null ? 3 : MAX_SCHEDULES),
        Optional.ofNullable(minutes).map(Duration::ofMinutes),
        faults.isEmpty()
            ? FaultKinds.defaults(hosts)
            : faults.stream().map(this::kind).distinct().toList(),
        hosts,
        root,
        dist.toAbsolutePath(),
        root.resolve("target/chaos"));
  }

  private static void requireRange(String option, Integer value, int max) {
    if (value != null && (value < 1 || value > max)) {
      throw HooklineException.error(option + " must be 1 to " + max + "; got " + value);
    }
  }

  private FaultKind kind(String label) {
    for (FaultKind kind : hosts ? FaultKinds.ON_HOSTS : FaultKinds.ALL) {
      if (kind.label().equals(label)) {
        return kind;
      }
    }
    if (new Labels().contains(label)) {
      throw HooklineException.error(
          label + (hosts ? " does not run on hosts; remove it or --hosts" : " needs --hosts"));
    }
    throw HooklineException.error(
        "unknown fault '" + label + "'; use one of " + String.join(", ", new Labels()));
  }

  /** The names of all kinds of fault, which picocli lists in the help for {@code --faults}. */
  static final class Labels extends ArrayList<String> {
    private static final long serialVersionUID = 1L;

    Labels() {
      super(
          Stream.concat(FaultKinds.ALL.stream(), FaultKinds.ON_HOSTS.stream())
              .map(FaultKind::label)
              .distinct()
              .toList());
    }
  }
}
