package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.ProcessRef;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.standalone.traffic.Polling;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Starts the stack of {@code hookline up} for a test, and runs commands against it. */
public final class RunningStack implements AutoCloseable {
  public static final Duration TIMEOUT = Duration.ofMinutes(6);

  /**
   * How often a command is run if it exits with an error, as it may on a slow machine. All commands
   * are idempotent.
   */
  private static final int MAX_RUNS = 3;

  public final Path home;
  public final Installation installation;
  private final Map<String, String> environment = new HashMap<>(System.getenv());

  /** Connects to the stack that is up in a data directory. Commands get the given variables. */
  RunningStack(Path home, Map<String, String> variables) {
    this.home = home;
    environment.putAll(variables);
    environment.put("HOOKLINE_HOME", home.toString());
    installation = Installation.load(new StackDirectory(home).installationFile(), environment);
  }

  /** Starts a stack with an outbox from the test's class path, and waits until the job runs. */
  public static RunningStack start(Path home, Map<String, String> variables) {
    return start(CommandRun.commandLine(), home, variables);
  }

  /** Starts a stack with another {@code hookline} command, such as that of the archive. */
  public static RunningStack start(
      List<String> hookline, Path home, Map<String, String> variables) {
    StackDirectory directory = new StackDirectory(home);
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("HOOKLINE_HOME", home.toString());
    environment.put("HOOKLINE_JVM_OPTIONS", "-XX:TieredStopAtLevel=1");
    environment.put("HOOKLINE_BACKUP_INTERVAL", "");
    List<String> command = new ArrayList<>(hookline);
    command.addAll(List.of("up", "--with=outbox"));
    ChildProcess up =
        ChildProcess.builder("up", command)
            .environment(environment)
            .log(directory.supervisorLog())
            .start();
    try {
      up.awaitReady("the stack", () -> isReady(directory, up.pid()), TIMEOUT);
      assertThat(directory.state().orElseThrow().message()).isEmpty();
      return new RunningStack(home, variables);
    } catch (RuntimeException | AssertionError e) {
      up.close(TIMEOUT);
      throw e;
    }
  }

  private static boolean isReady(StackDirectory directory, long supervisor) {
    return directory
        .state()
        .filter(state -> state.supervisor().pid() == supervisor)
        .filter(state -> state.phase() == StackState.Phase.READY)
        .isPresent();
  }

  /**
   * Installs the release archive without the application, and returns the command line that runs
   * it. As a user might, it puts the files into {@code my tools}, a path with a space, and calls
   * them through a symbolic link named {@code hookline}.
   */
  static List<String> installArchive(Path directory) throws IOException {
    Files.createDirectories(directory);
    execute(directory, Checkout.root() + "/standalone/archive/assemble", "my tools", "--pipeline");
    Path link =
        Files.createSymbolicLink(directory.resolve("hookline"), Path.of("my tools/bin/hookline"));
    return List.of(
        "env",
        // A process that a shell starts in the background ignores Ctrl-C, and so do its children.
        "--default-signal=INT",
        "JAVA_HOME=" + System.getProperty("java.home"),
        // Class data archives of this copy would never be used again.
        "HOOKLINE_CLASS_ARCHIVES=",
        link.toString());
  }

  /** Runs a program that must succeed. */
  public static void execute(Path directory, String... command) {
    CommandOutput.check(directory, TIMEOUT, List.of(command));
  }

  /** Polls only twice a second, because a command or a query takes CPU time from the stack. */
  public static ConditionFactory await(String what) {
    return Polling.await(what, TIMEOUT).pollInterval(Duration.ofMillis(500));
  }

  /** Runs a {@code hookline} command of the current build in this process. */
  public CommandRun run(String... arguments) {
    return CommandRun.run(home, Checkout.dist(), environment, arguments);
  }

  /** Runs a command that must succeed. */
  public CommandRun succeed(String... arguments) {
    CommandRun run = run(arguments);
    for (int runs = 1; runs < MAX_RUNS && run.exitCode() == ExitCode.ERROR; runs++) {
      run = run(arguments);
    }
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run;
  }

  /** Starts a command as a separate process, which a test can kill. */
  public ChildProcess launch(String... arguments) {
    return ChildProcess.builder(arguments[0], CommandRun.commandLine(arguments))
        .environment(environment)
        .log(home.resolve(arguments[0] + ".log"))
        .start();
  }

  /**
   * Kills a command that reads GitHub's API while it waits for the response to the given path, and
   * then runs it again. Returns the second run.
   */
  public CommandRun killAndRepeat(FakeApiServer api, String path, String... arguments) {
    RunningStack withApi =
        new RunningStack(
            home,
            Map.of(
                "HOOKLINE_GITHUB_URL",
                api.url().toString(),
                "HOOKLINE_GITHUB_TOKEN",
                FakeApiServer.TOKEN));
    CompletableFuture<ChildProcess> started = new CompletableFuture<>();
    api.fault =
        request -> {
          if (request.path().endsWith(path)) {
            started.join().kill();
          }
          return false;
        };
    try (ChildProcess process = withApi.launch(arguments)) {
      started.complete(process);
      assertThat(process.awaitExit(TIMEOUT)).isTrue();
      assertThat(process.exitCode()).as(process.logTail()).isEqualTo(137);
    }
    return withApi.run(arguments);
  }

  /** Waits until the job has caught up, and returns the result of an audit that must pass. */
  public JsonNode audit() throws IOException {
    return succeed("audit", "--wait=" + TIMEOUT.toSeconds(), "--json").json();
  }

  /** Sends a GitHub webhook repeatedly until it is acknowledged. */
  public void deliver(Webhook webhook) throws IOException {
    Path body = Files.write(home.resolve("webhook.json"), webhook.body());
    String[] send = {
      "send",
      "--source=github",
      "--org=acme",
      "--event=" + webhook.eventType(),
      "--body=" + body,
      "--delivery=" + webhook.deliveryId()
    };
    await("the delivery to be acknowledged").untilAsserted(() -> succeed(send));
  }

  /** Runs a query as the analyst, and returns one line of tab-separated values for each row. */
  public List<String> rows(String sql) {
    return installation.analyst().text(sql, "TSVRaw").lines().toList();
  }

  public long number(String sql) {
    return Long.parseLong(rows(sql).get(0));
  }

  /** Waits until a query returns these rows, in any order. */
  public void awaitRows(String sql, String... expected) {
    await(sql)
        .ignoreExceptionsInstanceOf(HooklineException.class)
        .untilAsserted(() -> assertThat(rows(sql)).containsExactlyInAnyOrder(expected));
  }

  /** Waits until {@code status} reports every part and every process as up. */
  public void awaitAllUp() {
    await("all parts to be up").untilAsserted(this::assertAllUp);
  }

  private void assertAllUp() throws IOException {
    JsonNode status = succeed("status", "--json").json();
    assertThat(status.path("parts").findValuesAsText("name"))
        .containsExactly("gateway", "admin", "kafka", "flink", "clickhouse", "worker");
    assertThat(status.path("parts").findValuesAsText("state")).containsOnly("up");
    assertThat(status.path("processes").findValuesAsText("name"))
        .contains("gateway", "console", "worker", "flink-jobmanager", "flink-tm-1");
    assertThat(status.path("processes").findValuesAsText("state")).containsOnly("up");
    assertThat(status.path("job_state").asText()).isEqualTo("RUNNING");
  }

  /** Pauses Kafka during an action, so that the gateway can acknowledge only through the outbox. */
  public void whileKafkaIsPaused(ThrowingRunnable action) throws Throwable {
    long kafka = process("kafka").pid();
    execute(home, "sh", "-c", "kill -STOP " + kafka);
    try {
      action.run();
    } finally {
      execute(home, "sh", "-c", "kill -CONT " + kafka);
    }
  }

  StackState state() {
    return new StackDirectory(home).state().orElseThrow();
  }

  public ProcessHandle supervisor() {
    return ProcessHandle.of(state().supervisor().pid()).orElseThrow();
  }

  public ProcessHandle process(String name) {
    return state().processes().stream()
        .filter(process -> process.name().equals(name))
        .flatMap(process -> ProcessHandle.of(process.pid()).stream())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the supervisor and its processes, which must all be alive. */
  List<ProcessHandle> processes() {
    List<ProcessHandle> processes = new ArrayList<>(List.of(supervisor()));
    state().processes().forEach(process -> processes.add(process(process.name())));
    assertThat(processes).hasSizeGreaterThanOrEqualTo(8).allMatch(ProcessHandle::isAlive);
    return processes;
  }

  /**
   * Kills the supervisor, which is faster than {@code down}, and checks that none of its processes
   * outlives it.
   */
  @Override
  public void close() {
    if (state().supervised()) {
      List<ProcessRef> processes =
          supervisor().descendants().flatMap(child -> ProcessRef.of(child.pid()).stream()).toList();
      supervisor().destroyForcibly();
      await("the end of " + processes)
          .until(() -> processes.stream().noneMatch(ProcessRef::isAlive));
    }
  }
}
