package dev.hookline.chaos.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.HooklineMain;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.gateway.Request;
import dev.hookline.simulator.traffic.Polling;
import dev.hookline.simulator.traffic.WebhookClient;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.supervisor.Home;
import dev.hookline.standalone.supervisor.StackState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/** {@code hookline up --with outbox} as a child process, with the settings in the home's conf. */
final class RunningStack implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(6);
  static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  final Home home;
  final Installation installation;
  final FlinkClient flink;
  private final ChildProcess up;

  /** Starts the stack, and waits until the job runs. */
  RunningStack(Path directory, String classPath, Map<String, String> variables) {
    home = new Home(directory);
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("HOOKLINE_HOME", directory.toString());
    environment.put("HOOKLINE_JVM_OPTIONS", QUICK_START);
    environment.put("HOOKLINE_BACKUP_INTERVAL", "");
    List<String> command = new ArrayList<>(List.of(Jvm.JAVA.toString(), "-Xmx256m", QUICK_START));
    command.add("-Dhookline.root=" + directory);
    command.add("-Dhookline.dist=" + System.getProperty("hookline.dist"));
    command.addAll(List.of("-cp", classPath, HooklineMain.class.getName(), "up", "--with=outbox"));
    up =
        ChildProcess.builder("up", command)
            .environment(environment)
            .log(home.supervisorLog())
            .start();
    try {
      up.awaitReady(
          "the stack",
          () -> home.state().filter(state -> state.phase() == StackState.Phase.READY).isPresent(),
          TIMEOUT);
      assertThat(home.state().orElseThrow().message()).isEmpty();
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
    installation = Installation.load(home.installationFile(), Map.of());
    flink = new FlinkClient(installation.flink());
  }

  static ConditionFactory await(String what) {
    return Polling.await(what, TIMEOUT);
  }

  /** Starts only the PostgreSQL of a home. Its user needs no password. */
  static PostgresServer startPostgres(Path home) {
    return PostgresServer.start(new DataDirectory(home), 0, "", step -> {});
  }

  /** Runs a program that must succeed. */
  static void execute(Path directory, String... command) {
    CommandOutput output = CommandOutput.of(directory, TIMEOUT, List.of(command));
    assertThat(output.exitCode()).as(output.text()).isZero();
  }

  /** Sends each delivery until the gateway acknowledges it. */
  void send(List<Delivery> deliveries) {
    WebhookClient gateway = new WebhookClient(installation.gateway());
    Map<String, String> secrets = new HashMap<>();
    for (Delivery delivery : deliveries) {
      String secret =
          secrets.computeIfAbsent(
              delivery.source(),
              source -> installation.webhookSecret(Delivery.ORG, source, System.getenv()));
      Request request = delivery.outgoing().request(secret);
      await("a 2xx")
          .untilAsserted(() -> assertThat(gateway.send(request).join().status()).isIn(200, 202));
    }
  }

  /** Runs a command of this build. */
  CommandRun run(String... arguments) {
    return CommandRun.ofDistribution(home.directory(), arguments);
  }

  /** Runs an audit, which may find differences. */
  CommandRun runAudit() {
    return run("audit", "--json", "--wait", Long.toString(TIMEOUT.toSeconds()));
  }

  /** Runs an audit that must pass. */
  CommandRun audit() {
    CommandRun audit = runAudit();
    assertThat(audit.exitCode()).as("%s", audit).isZero();
    return audit;
  }

  List<String> rows(String sql) {
    return installation.auditor().text(sql, "TSVRaw").lines().toList();
  }

  long number(String sql) {
    return Long.parseLong(rows(sql).get(0));
  }

  /** Stops the stack as {@code hookline down} does. */
  @Override
  public void close() {
    up.close(TIMEOUT);
  }
}
