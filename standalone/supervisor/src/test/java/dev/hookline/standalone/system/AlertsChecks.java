package dev.hookline.standalone.system;

import static dev.hookline.standalone.system.RunningStack.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.Terminal;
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

/** Checks alerts and the outbox in a complete stack. {@link LocalStackIT} runs these checks. */
record AlertsChecks(RunningStack stack, AlertsDemo demo) {
  private static final String TEXT = "The numbers of acme are incomplete: a conflict";

  void theDemoGivesOneMessageWhichTheCommandsShow() throws IOException {
    assertThat(
            demo.play(
                stack.installation,
                new StackDirectory(stack.home),
                new Terminal(System.out, System.out, false, 0)))
        .startsWith("Exactly one message");
    String id =
        stack
            .run("outbox", "list", "--state=sent", "--to=team", "--limit=1000")
            .out()
            .lines()
            .filter(line -> line.contains(TEXT))
            .findFirst()
            .orElseThrow()
            .substring(0, 36);
    assertThat(stack.run("outbox", "show", id).out())
        .containsSubsequence("{\"text\":\"" + TEXT, "unknown", "HTTP 200");
    assertThat(stack.run("alerts", "test", "data-incomplete", "--since=1h").out())
        .containsOnlyOnce(TEXT);
    Path unstable =
        Files.writeString(
            stack.home.resolve("now.sql"),
            "-- rule: now\n-- to: team\n-- expire: 1h\n-- text: x\nSELECT {org:String} AS subject, toString(now()) AS cause");
    assertThat(stack.run("alerts", "test", unstable.toString()).err())
        .contains("would send at every run");
    try (OutboxDatabase database = new OutboxDatabase(stack.installation.outbox())) {
      database.update(
          "UPDATE outbox SET state = 'failed', destination = 'removed' WHERE id = ?::uuid", id);
    }
    assertThat(stack.run("status").out()).contains("1 failed or held messages for removed");
    assertThat(stack.run("outbox", "drop", id).out()).isEqualTo("1 dropped\n");
  }

  /** Checks all shipped rules, including any that depends on the lag of the real job. */
  void everyShippedRuleRunsAndThePageShowsTheMessage() throws IOException {
    URI console = stack.installation.console().orElseThrow();
    String password = Password.CONSOLE.read(new DataDirectory(stack.home));
    await("every rule to run")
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
}
