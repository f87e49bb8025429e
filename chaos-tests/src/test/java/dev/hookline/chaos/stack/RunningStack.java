package dev.hookline.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.HooklineMain;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.standalone.traffic.Polling;
import dev.hookline.status.Completeness;
import dev.hookline.status.RecoveryState;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/**
 * Runs {@code hookline up --with outbox} as a child process, with the settings in its data
 * directory.
 */
public final class RunningStack implements AutoCloseable {
  public static final Duration TIMEOUT = Duration.ofMinutes(6);
  public static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  public final StackDirectory home;
  public final Installation installation;
  public final FlinkClient flink;
  private final ChildProcess up;

  /** Starts the stack, and waits until the job runs. */
  public RunningStack(Path directory, String classPath, Map<String, String> variables) {
    this(directory, classPath, variables, "");
  }

  /** Starts the stack, and expects {@code up} to give this advice to the operator. */
  public RunningStack(
      Path directory, String classPath, Map<String, String> variables, String advice) {
    this(directory, launcher(directory, classPath), variables, advice);
  }

  /** Starts the stack with a given {@code hookline} command, such as that of the archive. */
  public RunningStack(
      Path directory, List<String> launcher, Map<String, String> variables, String advice) {
    home = new StackDirectory(directory);
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("HOOKLINE_HOME", directory.toString());
    environment.put("HOOKLINE_JVM_OPTIONS", QUICK_START);
    environment.put("HOOKLINE_BACKUP_INTERVAL", "");
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of("up", "--with=outbox"));
    up =
        ChildProcess.builder("up", command)
            .environment(environment)
            .log(home.supervisorLog())
            .start();
    try {
      up.awaitReady(
          "the stack",
          () ->
              home.state()
                  .filter(
                      state ->
                          state.phase() == StackState.Phase.READY
                              && state.supervisor().pid() == up.pid())
                  .isPresent(),
          TIMEOUT);
      assertThat(home.state().orElseThrow().message()).isEmpty();
      installation = Installation.load(home.installationFile(), Map.of());
      assertThat(
              RecoveryState.read(installation.auditor())
                  .problem()
                  .map(Completeness::reason)
                  .orElse(""))
          .isEqualTo(advice);
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
    flink = new FlinkClient(installation.flink());
  }

  private static List<String> launcher(Path directory, String classPath) {
    return List.of(
        Jvm.JAVA.toString(),
        "-Xmx256m",
        QUICK_START,
        "-Dhookline.root=" + directory,
        "-Dhookline.dist=" + Checkout.dist(),
        "-cp",
        classPath,
        HooklineMain.class.getName());
  }

  public static ConditionFactory await(String what) {
    return Polling.await(what, TIMEOUT);
  }

  /** Starts only the PostgreSQL of a data directory. Its user needs no password. */
  public static PostgresServer startPostgres(Path home) {
    return PostgresServer.start(new DataDirectory(home), 0, "", step -> {});
  }

  /** Runs a program that must succeed. */
  public static void execute(Path directory, String... command) {
    CommandOutput output = CommandOutput.of(directory, TIMEOUT, List.of(command));
    assertThat(output.exitCode()).as(output.text()).isZero();
  }

  /** Runs a {@code hookline} command of the current build. */
  public CommandRun run(String... arguments) {
    return CommandRun.ofDistribution(home.directory(), arguments);
  }

  /** Runs an audit, which may find differences. */
  public CommandRun runAudit() {
    return run("audit", "--json", "--wait", Long.toString(TIMEOUT.toSeconds()));
  }

  /** Runs an audit that must pass. */
  public CommandRun audit() {
    CommandRun audit = runAudit();
    assertThat(audit.exitCode()).as("%s", audit).isZero();
    return audit;
  }

  public List<String> rows(String sql) {
    return installation.auditor().text(sql, "TSVRaw").lines().toList();
  }

  public long number(String sql) {
    return Long.parseLong(rows(sql).get(0));
  }

  public ProcessHandle supervisor() {
    return ProcessHandle.of(up.pid()).orElseThrow();
  }

  /** Stops the stack as {@code hookline down} does. */
  @Override
  public void close() {
    up.close(TIMEOUT);
  }
}
