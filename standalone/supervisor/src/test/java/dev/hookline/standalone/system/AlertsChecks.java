package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.standalone.demo.AlertsDemo;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Checks alerts and the outbox in a complete stack. {@link StackFaultsIT} runs these checks. */
record AlertsChecks(Path home, AlertsDemo demo) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String TEXT = "The numbers of acme are incomplete: a conflict";

  private Installation target() {
    return Installation.load(new StackDirectory(home).installationFile(), System.getenv());
  }

  void theDemoGivesOneMessageWhichTheCommandsShow() throws IOException {
    assertThat(
            demo.play(
                target(), new StackDirectory(home), new Terminal(System.out, System.out, false, 0)))
        .startsWith("Exactly one message");
    String id =
        run("outbox", "list", "--state=sent", "--to=team", "--limit=1000")
            .out()
            .lines()
            .filter(line -> line.contains(TEXT))
            .findFirst()
            .orElseThrow()
            .substring(0, 36);
    assertThat(run("outbox", "show", id).out())
        .containsSubsequence("{\"text\":\"" + TEXT, "unknown", "HTTP 200");
    assertThat(run("alerts", "test", "data-incomplete", "--since=1h").out()).containsOnlyOnce(TEXT);
    Path unstable =
        Files.writeString(
            home.resolve("now.sql"),
            "-- rule: now\n-- to: team\n-- expire: 1h\n-- text: x\nSELECT {org:String} AS subject, toString(now()) AS cause");
    assertThat(run("alerts", "test", unstable.toString()).err())
        .contains("would send at every run");
    try (OutboxDatabase database = new OutboxDatabase(target().outbox())) {
      database.update(
          "UPDATE outbox SET state = 'failed', destination = 'removed' WHERE id = ?::uuid", id);
    }
    assertThat(run("status").out()).contains("1 failed or held messages for removed");
    assertThat(run("outbox", "drop", id).out()).isEqualTo("1 dropped\n");
  }

  /** Checks all shipped rules, including any that depends on the lag of the real job. */
  void everyShippedRuleRunsAndThePageShowsTheMessage() throws IOException {
    URI console = target().console().orElseThrow();
    String password = Password.CONSOLE.read(new DataDirectory(home));
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              URLConnection request = console.resolve("/api/alerts").toURL().openConnection();
              request.setRequestProperty("Authorization", "Bearer " + password);
              try (InputStream json = request.getInputStream()) {
                JsonNode rules = new ObjectMapper().readTree(json).path("rules");
                assertThat(rules).isNotEmpty().allSatisfy(AlertsChecks::assertState);
              }
            });
    if (Browser.isInstalled()) {
      try (Browser browser = new Browser()) {
        browser.open("http://hookline:%s@%s/sign-in".formatted(password, console.getAuthority()));
        browser.open(console + "/?page=pipeline");
        browser.awaitText("#alerts", TEXT);
        browser.awaitText("#alerts", "confirmed: HTTP 200");
        assertThat(browser.takeErrors()).isEmpty();
      }
    }
  }

  /**
   * Asserts that a rule is running, or that it is off if its destination is not {@code team}, which
   * is the only one with a URL here.
   */
  private static void assertState(JsonNode rule) {
    boolean isOff = rule.path("detail").asText().matches("destination (?!team )\\S+ has no URL.*");
    assertThat(rule.path("state").asText())
        .as(rule.toString())
        .isEqualTo(isOff ? "off" : "running");
  }

  private CommandRun run(String... arguments) {
    return CommandRun.ofDistribution(home, arguments);
  }
}
