package dev.hookline.standalone.system;

import static dev.hookline.standalone.system.StackUnderTest.poll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.StackDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Runs commands that read GitHub's API, using a fake API server and a real local stack. */
public final class ApiCommandRunner implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Path home;
  private final Installation target;
  public final FakeApiServer api;
  private final Map<String, String> environment;

  public ApiCommandRunner(Path home, FakeApiServer api) {
    this.api = api;
    this.home = home;
    target = Installation.load(new StackDirectory(home).installationFile(), Map.of());
    environment =
        Map.of(
            "HOOKLINE_HOME",
            home.toString(),
            "HOOKLINE_GITHUB_URL",
            api.url().toString(),
            "HOOKLINE_GITHUB_TOKEN",
            FakeApiServer.TOKEN);
  }

  @Override
  public void close() {
    api.close();
  }

  /** Returns the webhooks of 40 new issues. */
  public static List<Webhook> issues(long id, String repository, Instant at) {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", id, webhooks::add);
    SimulatedRepository created = acme.repository(repository);
    User author = acme.user(repository);
    IntStream.range(0, 40).forEach(i -> created.issue(author, at, "Bug"));
    return webhooks;
  }

  /** Runs a command as a process, and kills it while it waits for this request's response. */
  public void killAt(String path, String command) {
    CompletableFuture<ChildProcess> started = new CompletableFuture<>();
    api.fault =
        request -> {
          if (request.path().endsWith(path)) {
            started.join().kill();
          }
          return false;
        };
    try (ChildProcess process =
        ChildProcess.builder(command, CommandRun.commandLine(command, "github", "--org=acme"))
            .environment(environment)
            .log(home.resolve(command + ".log"))
            .start()) {
      started.complete(process);
      assertThat(process.awaitExit(TIMEOUT)).isTrue();
      assertThat(process.exitCode()).as(process.logTail()).isEqualTo(137);
    }
  }

  public String run(String command) {
    return CommandRun.of(home, environment, command, "github", "--org=acme").toString();
  }

  public void awaitEvents(String repository) {
    poll("the events of " + repository)
        .untilAsserted(
            () ->
                assertThat(
                        target
                            .analyst()
                            .text(
                                "SELECT count(), uniqExact(entity_id) FROM v_events WHERE repo_name = 'acme/"
                                    + repository
                                    + "'",
                                "CSV"))
                    .isEqualTo("40,40\n"));
  }
}
