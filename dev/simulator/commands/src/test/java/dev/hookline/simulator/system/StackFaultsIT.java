package dev.hookline.simulator.system;

import static dev.hookline.simulator.system.StackUnderTest.TIMEOUT;
import static dev.hookline.simulator.system.StackUnderTest.poll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.simulator.demo.PipelineDemo;
import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.simulator.demo.AlertsDemo;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.supervisor.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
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

  private static final Path HOME =
      Path.of(System.getProperty("hookline.root"), "target", "stack-faults-it");
  private static final long EXAMPLES = 329;

  private static AlertsDemo alerts;
  private static StackUnderTest stack;

  @BeforeAll
  static void start() throws IOException {
    Homes.empty(HOME);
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
  void aKilledWorkerSendsOneAlertWhichTheCommandsAndThePageShow() throws IOException {
    AlertsChecks checks = new AlertsChecks(HOME, alerts);
    checks.theDemoGivesOneMessageWhichTheCommandsShow();
    checks.everyShippedRuleRunsAndThePageShowsTheMessage();
  }

  @Test
  @Order(2)
  void aChangeThatIsSentWhileKafkaIsPausedGetsItsLeadTime() throws Exception {
    deliverWhileKafkaIsPaused(deployedChange());

    stack.awaitQuery(
        """
        SELECT coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, link_method
        FROM v_pull_requests WHERE repo_name = 'acme/till'
        """,
        "7200\t10800\t1800\t2100\t21900\tcommit");
  }

  @Test
  @Order(3)
  void aKilledGatewayIsRestartedAndTheExamplesPassTheAuditAndARebuild() throws Exception {
    long earlierRows = audit().path("rows").asLong();
    stack.kill("gateway");
    stack.awaitAllUp();

    // Each is sent once: a slow machine may answer a few with 503, and they may be stored or not.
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
  @Order(4)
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
  @Order(5)
  void noPortServesAStranger() throws Exception {
    stack.awaitAllUp();
    Stranger stranger = new Stranger(stack);
    stranger.assertEveryPortRefuses();
    stranger.assertPublicSecretIsRefused();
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
    Installation.load(new Home(HOME).installationFile(), System.getenv())
        .writer()
        .orElseThrow()
        .text("TRUNCATE TABLE pull_requests", "TSV");
    JsonNode rebuild =
        stack.succeed("rebuild", "--wait", Long.toString(TIMEOUT.toSeconds()), "--json");
    assertThat(rebuild.path("events").asLong()).isEqualTo(events);
    assertThat(stack.query(content)).isEqualTo(writtenByJob);
  }

  private void deliverWhileKafkaIsPaused(List<Webhook> history) throws Exception {
    long kafka = stack.process("kafka").pid();
    new ProcessBuilder("/bin/sh", "-c", "kill -STOP " + kafka).start().waitFor();
    for (Webhook webhook : history) {
      deliver(webhook);
    }
    assertThat(eventsInOutbox()).isEqualTo(history.size());
    new ProcessBuilder("/bin/sh", "-c", "kill -CONT " + kafka).start().waitFor();
  }

  private int eventsInOutbox() throws IOException {
    return stack.succeed("outbox", "list", "--to=webhook-events", "--json").path("messages").size();
  }

  /** A change that was written, reviewed, merged and deployed yesterday. */
  private static List<Webhook> deployedChange() {
    String day = LocalDate.now(ZoneOffset.UTC).minusDays(1).toString();
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 99, webhooks::add);
    User ada = acme.user("ada");
    User bob = acme.user("bob");
    SimulatedRepository shop = acme.repository("till");
    SimulatedCommit commit = shop.commit(ada, at(day, "08:00"), "README");
    SimulatedPullRequest change = shop.draftPullRequest(ada, at(day, "09:00"), "fix", commit);
    change.readyForReview(ada, at(day, "10:00"));
    change.review(bob, at(day, "13:00"), "approved");
    change.merge(bob, at(day, "13:30"), MergeMethod.SQUASH);
    shop.deploy(at(day, "14:00"), "production", shop.head()).status(at(day, "14:05"), "success");
    return webhooks;
  }

  private static Instant at(String day, String time) {
    return Instant.parse(day + "T" + time + ":00Z");
  }

  private void deliver(Webhook webhook) throws IOException {
    Path body = Files.write(HOME.resolve("webhook.json"), webhook.body());
    String[] send = {
      "send",
      "--source=github",
      "--event=" + webhook.eventType(),
      "--body=" + body,
      "--delivery=" + webhook.deliveryId()
    };
    await("the delivery to be acknowledged")
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              CommandRun sent = stack.run(send);
              assertThat(sent.exitCode()).as("%s%s", sent.out(), sent.err()).isZero();
            });
  }
}
