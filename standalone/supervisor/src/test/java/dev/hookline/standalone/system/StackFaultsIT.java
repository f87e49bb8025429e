package dev.hookline.standalone.system;

import static dev.hookline.standalone.system.StackUnderTest.TIMEOUT;
import static dev.hookline.standalone.system.StackUnderTest.poll;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.demo.AlertsDemo;
import dev.hookline.standalone.demo.PipelineDemo;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Injects faults into the processes of a local stack that has an outbox, and restarts the stack.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StackFaultsIT {

  private static final Path HOME = Checkout.root().resolve("target/stack-faults-it");
  private static final long EXAMPLES = 329;

  private static AlertsDemo alerts;
  private static StackUnderTest stack;

  @BeforeAll
  static void start() throws IOException {
    TestDirectories.empty(HOME);
    alerts = new AlertsDemo(new PipelineDemo().alertScenario());
    stack = new StackUnderTest(HOME, alerts.environment(System.getenv()));
    stack.succeed("up", "--detach", "--json");
    stack.awaitAllUp();
  }

  @AfterAll
  static void stop() {
    stack.run("down");
    alerts.close();
  }

  @Test
  @Order(1)
  void aPullRequestThatIsSentWhileKafkaIsPausedArrivesThroughTheOutbox() throws Exception {
    Instant opened = Instant.now().minusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 99, webhooks::add);
    User ada = acme.user("ada");
    SimulatedRepository till = acme.repository("till");
    till.draftPullRequest(ada, opened, "fix", till.commit(ada, opened, "README"))
        .readyForReview(ada, opened.plusSeconds(60));

    deliverWhileKafkaIsPaused(webhooks);

    stack.awaitQuery("SELECT count() FROM v_events", Integer.toString(webhooks.size()));
    stack.awaitQuery("SELECT count() FROM pull_requests FINAL", "1");
  }

  @Test
  @Order(2)
  void aKilledGatewayIsRestartedAndTheExamplesPassTheAuditAndARebuild() throws Exception {
    long earlierRows = audit().path("rows").asLong();
    stack.kill("gateway");
    stack.awaitAllUp();

    // Each example is sent only once. A slow machine may answer a few with 503, and those may or
    // may not be stored.
    JsonNode examples = stack.run("send", "--source", "github", "--examples", "--json").json();
    long accepted = examples.at("/by_status/202").asLong();
    assertThat(accepted).as(examples.toString()).isGreaterThan(300);
    JsonNode audit = audit();
    long rows = audit.path("rows").asLong();
    assertThat(rows - earlierRows).isBetween(accepted, EXAMPLES);
    assertThat(audit.path("accepted").asLong()).isEqualTo(rows);
    assertThat(audit.path("rejected").asLong()).isZero();
    poll("the status to show the deliveries")
        .untilAsserted(
            () ->
                assertThat(stack.run("status").out())
                    .contains("behind by 0 records")
                    .containsPattern("\nacme +20"));
    rebuildRestoresAnEmptiedTable(rows);
  }

  @Test
  @Order(3)
  void downLeavesNoProcessAndKeepsTheDataAndTheAddresses() throws IOException {
    JsonNode endpoints = stack.succeed("up", "--json").path("endpoints");
    String events = stack.query("SELECT count() FROM v_events");
    List<ProcessHandle> processes = stack.processes();

    assertThat(stack.succeed("down", "--json").path("stopped")).hasSize(processes.size());
    assertThat(processes).noneMatch(ProcessHandle::isAlive);

    assertThat(stack.succeed("up", "--detach", "--json").path("endpoints")).isEqualTo(endpoints);
    stack.awaitAllUp();
    stack.awaitQuery("SELECT count() FROM v_events", events);
  }

  @Test
  @Order(4)
  void noPortServesAStranger() throws Exception {
    stack.awaitAllUp();
    Stranger stranger = new Stranger(stack);
    stranger.assertEveryPortRefuses();
    stranger.assertPublicSecretIsRefused();
  }

  /** This comes last, because its alert is about a reject, which the audit would count. */
  @Test
  @Order(5)
  void aKilledWorkerSendsOneAlertWhichTheCommandsAndThePageShow() throws IOException {
    AlertsChecks checks = new AlertsChecks(HOME, alerts);
    checks.theDemoGivesOneMessageWhichTheCommandsShow();
    checks.everyShippedRuleRunsAndThePageShowsTheMessage();
  }

  @Nested
  class Completeness extends CompletenessChecks {
    Completeness() {
      super(HOME);
    }
  }

  private JsonNode audit() throws IOException {
    poll("an empty outbox").until(() -> eventsInOutbox() == 0);
    return stack.succeed("audit", "--wait", Long.toString(TIMEOUT.toSeconds()), "--json");
  }

  private void rebuildRestoresAnEmptiedTable(long events) throws Exception {
    String content = "SELECT sum(sipHash64(number, event_id, version)) FROM pull_requests FINAL";
    String writtenByJob = stack.query(content);
    stack.installation().writer().orElseThrow().text("TRUNCATE TABLE pull_requests", "TSV");
    JsonNode rebuild =
        stack.succeed("rebuild", "--wait", Long.toString(TIMEOUT.toSeconds()), "--json");
    assertThat(rebuild.path("events").asLong()).isEqualTo(events);
    assertThat(stack.query(content)).isEqualTo(writtenByJob);
  }

  private void deliverWhileKafkaIsPaused(List<Webhook> history) throws Exception {
    long kafka = stack.process("kafka").pid();
    new ProcessBuilder("/bin/sh", "-c", "kill -STOP " + kafka).start().waitFor();
    for (Webhook webhook : history) {
      stack.deliver(webhook);
    }
    assertThat(eventsInOutbox()).isEqualTo(history.size());
    new ProcessBuilder("/bin/sh", "-c", "kill -CONT " + kafka).start().waitFor();
  }

  private int eventsInOutbox() throws IOException {
    return stack.succeed("outbox", "list", "--to=webhook-events", "--json").path("messages").size();
  }
}
