package dev.hookline.standalone.system;

import static dev.hookline.standalone.system.StackUnderTest.poll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Secret;
import dev.hookline.reconciler.GatewaySender;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.schema.EventLoader;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.supervisor.StackDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests {@code reconcile} against a complete stack. {@link StackFaultsIT} runs this test. */
abstract class CompletenessChecks {
  private final Path home;
  private final Installation target;
  @AutoClose private final ApiCommandRunner commands;

  CompletenessChecks(Path home) {
    this.home = home;
    target = Installation.load(new StackDirectory(home).installationFile(), Map.of());
    commands = new ApiCommandRunner(home, new FakeApiServer(Instant.now()));
  }

  @Test
  void deliveriesThatGot503ArriveAfterOneReconcileRun() {
    List<Webhook> webhooks = ApiCommandRunner.issues(98, "reconciled", commands.api.now());
    GatewaySender gateway =
        new GatewaySender(
            target.gateway(),
            new Secret(target.webhookSecret("acme", "github", Map.of())),
            Sleeper.SYSTEM,
            System.out::println);
    for (int i = 0; i < webhooks.size(); i++) {
      commands.api.hooks.attempt(webhooks.get(i), i % 20 == 0 ? 503 : 202);
      if (i % 20 > 0) {
        gateway.accept(EventLoader.delivery("acme", webhooks.get(i)));
      }
    }
    commands.api.sleep(Duration.ofMinutes(11));
    commands.killAt("/attempts", "reconcile");

    assertThat(commands.run("reconcile")).contains("asked for 2 redeliveries");
    commands.api.hooks.requested.forEach(
        webhook -> gateway.accept(EventLoader.delivery("acme", webhook)));

    commands.awaitEvents("reconciled");
    poll("the status to show the redeliveries")
        .untilAsserted(
            () ->
                assertThat(CommandRun.of(home, "status", "--all").out())
                    .contains("hook 7 of acme: complete from", " 0 missing, 2 redelivered")
                    .contains("of acme/github: last matched at"));
  }
}
