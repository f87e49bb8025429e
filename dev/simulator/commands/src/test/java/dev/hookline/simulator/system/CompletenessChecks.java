package dev.hookline.simulator.system;

import static dev.hookline.simulator.system.StackUnderTest.poll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Secret;
import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.reconciler.EventTables;
import dev.hookline.reconciler.GatewaySender;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.Home;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * {@code import} and {@code reconcile} against the whole stack. {@link StackFaultsIT} runs these
 * tests.
 */
abstract class CompletenessChecks {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Path home;
  private final Installation target;
  private final FakeHistoryServer api = new FakeHistoryServer(Instant.now());
  private final Map<String, String> environment;

  CompletenessChecks(Path home) {
    this.home = home;
    target = Installation.load(new Home(home).installationFile(), Map.of());
    environment =
        Map.of(
            "HOOKLINE_HOME",
            home.toString(),
            "HOOKLINE_GITHUB_URL",
            api.url().toString(),
            "HOOKLINE_GITHUB_TOKEN",
            FakeApiServer.TOKEN);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void anImportThatIsKilledAndRestartedHasEachEventOnce() throws IOException {
    issues(97, "imported", api.now().minus(Duration.ofDays(10))).forEach(api::apply);

    killAt("/issues/21/events", "import");

    assertThat(run("import")).contains("sent 20 events, 20 were there already");
    awaitEvents("imported");
  }

  @Test
  void deliveriesThatGot503ArriveAfterOneReconcileRun() {
    List<Webhook> webhooks = issues(98, "reconciled", api.now());
    GatewaySender gateway =
        new GatewaySender(
            target.gateway(),
            new Secret(target.webhookSecret("acme", "github", Map.of())),
            Sleeper.SYSTEM,
            System.out::println);
    for (int i = 0; i < webhooks.size(); i++) {
      api.hooks.attempt(webhooks.get(i), i % 20 == 0 ? 503 : 202);
      if (i % 20 > 0) {
        gateway.accept(EventTables.delivery("acme", webhooks.get(i)));
      }
    }
    api.sleep(Duration.ofMinutes(11));
    killAt("/attempts", "reconcile");

    assertThat(run("reconcile")).contains("asked for 2 redeliveries");
    api.hooks.requested.forEach(webhook -> gateway.accept(EventTables.delivery("acme", webhook)));

    awaitEvents("reconciled");
    poll("the status to show the redeliveries")
        .untilAsserted(
            () ->
                assertThat(CommandRun.of(home, "status", "--all").out())
                    .contains("hook 7 of acme: complete from", " 0 missing, 2 redelivered")
                    .contains("of acme/github: last matched at"));
  }

  private static List<Webhook> issues(long id, String repository, Instant at) {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", id, webhooks::add);
    SimulatedRepository created = acme.repository(repository);
    User author = acme.user(repository);
    IntStream.range(0, 40).forEach(i -> created.issue(author, at, "Bug"));
    return webhooks;
  }

  /** Runs a command as a process, and kills it while it waits for this request's response. */
  private void killAt(String path, String command) {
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

  private String run(String command) {
    return CommandRun.of(home, environment, command, "github", "--org=acme").toString();
  }

  private void awaitEvents(String repository) {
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
