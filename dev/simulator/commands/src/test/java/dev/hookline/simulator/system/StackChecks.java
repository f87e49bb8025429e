package dev.hookline.simulator.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.simulator.demo.AlertsDemo;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.Home;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.standalone.supervisor.StackState.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The commands against a whole stack of processes, from the packaged distribution. {@link DemoIT}
 * runs this test last.
 */
abstract class StackChecks {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** A command that a slow machine leaves inconclusive is run again. All of them are idempotent. */
  private static final int MAX_RUNS = 3;

  /** GitHub's examples and the pull request. */
  private static final long MAX_ROWS = 330;

  private static final List<String> PARTS =
      List.of("gateway", "admin", "kafka", "flink", "clickhouse", "worker");
  private static final String PULL_REQUEST =
      """
      {"action":"opened","number":1,
       "pull_request":{"id":11,"number":1,"created_at":"2019-05-15T15:20:33Z",
         "updated_at":"2019-05-15T15:20:33Z","merged":false,
         "user":{"login":"octocat","id":583231,"type":"User"}},
       "repository":{"id":7,"full_name":"octo/repo"},
       "sender":{"login":"octocat","id":583231,"type":"User"}}
      """;

  @AutoClose private final AlertsDemo alerts = new AlertsDemo();
  private Map<String, String> environment = System.getenv();
  private final Path home;
  private final ChildProcess demo;

  StackChecks(Path home, ChildProcess demo) throws IOException {
    this.home = home;
    this.demo = demo;
  }

  @AfterEach
  void leaveNothing() {
    run("down");
  }

  /**
   * Set-up: a demo whose TaskManager was killed. Timeline: Ctrl-C; up with the outbox; up again;
   * the demo of alerts; a pull request is sent and sent again; the history of a deployed change is
   * sent while Kafka is paused; the gateway is killed; all public examples are sent; audit;
   * rebuild; down. Proves that up and down are idempotent, that what was sent is counted once and
   * visible within seconds, that the change has its lead time, that a dead component is restarted,
   * that data and addresses outlive down, and that nothing is left after either end.
   */
  @Test
  void aStackStartsCountsOnceRestartsItsComponentsKeepsItsDataAndLeavesNothing() throws Exception {
    await("the killed TaskManager to be up again").atMost(TIMEOUT).untilAsserted(this::allUp);
    JsonNode endpoints = good("up", "--json").path("endpoints");
    long before = Long.parseLong(query("SELECT count() FROM v_events"));
    ctrlCStopsEverythingInOrder();

    environment = alerts.environment(environment);
    JsonNode up = good("up", "--detach", "--json");
    assertThat(up.path("endpoints")).isEqualTo(endpoints);
    awaitQuery("SELECT count() FROM v_events", Long.toString(before));
    JsonNode again = good("up", "--detach", "--json");
    assertThat(again).isEqualTo(up);
    await("all parts to be up").atMost(TIMEOUT).untilAsserted(this::allUp);

    AlertsChecks outbox = new AlertsChecks(home, alerts);
    outbox.theDemoGivesOneMessageWhichTheCommandsShow();
    Path body = Files.writeString(home.resolve("pull_request.json"), PULL_REQUEST);
    // A duplicate where a slow Kafka has confirmed the first attempt after its 503.
    assertThat(acknowledged(body).path("outcome").asText()).isIn("accepted", "duplicate");
    awaitQuery("SELECT count() FROM v_events WHERE repo_name = 'octo/repo'", "1");
    awaitQuery(
        "SELECT sum(pr_opened) FROM v_employee_metrics_hourly WHERE person_id = '583231'", "1");
    detectsADuplicate(body);
    List<Webhook> history = deployedChange();
    deliverWhileKafkaIsPaused(history);

    kill("gateway");
    await("the parts to be up again").atMost(TIMEOUT).untilAsserted(this::allUp);
    // Each is sent once: a slow machine may answer a few with 503, and they may be stored or not.
    JsonNode examples = run("send", "--source", "github", "--examples", "--json").json();
    long accepted = examples.at("/by_status/202").asLong();
    assertThat(accepted).as(examples.toString()).isGreaterThan(300);
    await("an empty outbox").atMost(TIMEOUT).until(() -> eventsInOutbox() == 0);
    JsonNode audit = good("audit", "--wait", Long.toString(TIMEOUT.toSeconds()), "--json");
    long ofAlertsDemo =
        Long.parseLong(
            query("SELECT count() FROM v_events WHERE repo_name = 'acme/checkout-demo'"));
    long rows = audit.path("rows").asLong();
    assertThat(rows - before - ofAlertsDemo - history.size()).isBetween(accepted + 1, MAX_ROWS);
    assertThat(audit.path("accepted").asLong()).isEqualTo(rows);
    assertThat(audit.path("rejected").asLong()).isZero();
    await("the status to show the deliveries")
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(run("status").out())
                    .contains("behind by 0 records")
                    .containsPattern("\nacme +20"));
    ClickHouseClient writer =
        Installation.load(new Home(home).installationFile(), System.getenv())
            .writer()
            .orElseThrow();
    rebuildRestoresAnEmptiedTable(writer, rows);
    awaitQuery(
        "SELECT coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds,"
            + " link_method FROM v_pull_requests WHERE repo_name = 'acme/till'",
        "7200\t10800\t1800\t2100\t21900\tcommit");

    outbox.everyShippedRuleRunsAndThePageShowsTheMessage();
    downLeavesNothing();
  }

  private void rebuildRestoresAnEmptiedTable(ClickHouseClient writer, long events)
      throws Exception {
    String content = "SELECT sum(sipHash64(number, event_id, version)) FROM pull_requests FINAL";
    String writtenByJob = query(content);
    writer.text("TRUNCATE TABLE pull_requests", "TSV");
    JsonNode rebuild = good("rebuild", "--wait", Long.toString(TIMEOUT.toSeconds()), "--json");
    assertThat(rebuild.path("events").asLong()).isEqualTo(events);
    assertThat(query(content)).isEqualTo(writtenByJob);
  }

  private void deliverWhileKafkaIsPaused(List<Webhook> history) throws Exception {
    long kafka = process("kafka").pid();
    new ProcessBuilder("/bin/sh", "-c", "kill -STOP " + kafka).start().waitFor();
    for (Webhook webhook : history) {
      deliver(webhook);
    }
    assertThat(eventsInOutbox()).isEqualTo(history.size());
    new ProcessBuilder("/bin/sh", "-c", "kill -CONT " + kafka).start().waitFor();
  }

  private int eventsInOutbox() throws IOException {
    return good("outbox", "list", "--to=webhook-events", "--json").path("messages").size();
  }

  private void downLeavesNothing() throws IOException {
    List<ProcessHandle> processes = processes();
    assertThat(good("down", "--json").path("stopped")).hasSize(processes.size());
    assertThat(processes).noneMatch(ProcessHandle::isAlive);
    assertThat(good("down", "--json").path("stopped")).isEmpty();
  }

  /**
   * The terminal sends the signal to the whole process group. If the broker ended at once, the
   * gateway could not finish its requests.
   */
  private void ctrlCStopsEverythingInOrder() throws Exception {
    List<ProcessHandle> processes = processes();
    new ProcessBuilder("/bin/sh", "-c", "kill -INT -" + demo.pid()).start().waitFor();
    assertThat(demo.awaitExit(TIMEOUT)).isTrue();
    assertThat(processes).noneMatch(ProcessHandle::isAlive);
    assertThat(state().phase()).isEqualTo(Phase.DOWN);
    assertThat(Files.readString(demo.log()))
        .containsSubsequence("Stopping gateway", "Stopping flink", "Stopping kafka");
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
    Path body = Files.write(home.resolve("webhook.json"), webhook.body());
    String[] send = {
      "send",
      "--source=github",
      "--event=" + webhook.eventType(),
      "--body=" + body,
      "--delivery=" + webhook.deliveryId(),
      "--keep-times"
    };
    await("the delivery to be acknowledged")
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              CommandRun sent = run(send);
              assertThat(sent.exitCode()).as("%s%s", sent.out(), sent.err()).isZero();
            });
  }

  /** The response to the first acknowledged attempt. */
  private JsonNode acknowledged(Path body) {
    return await("the delivery to be acknowledged")
        .atMost(TIMEOUT)
        .until(() -> send(body), response -> response.path("status").asInt() / 100 == 2);
  }

  private JsonNode send(Path body) throws IOException {
    CommandRun sent =
        run(
            "send",
            "--source",
            "github",
            "--org",
            "acme",
            "--event",
            "pull_request",
            "--body",
            body.toString(),
            "--delivery",
            "11111111-2222-3333-4444-555555555555",
            "--json");
    return sent.json();
  }

  /**
   * If Redis times out, the gateway accepts a duplicate with 202. The job drops it, so the row
   * count stays the same.
   */
  private void detectsADuplicate(Path body) throws IOException {
    JsonNode copy = acknowledged(body);
    for (int again = 0; again < 3 && copy.path("status").asInt() == 202; again++) {
      copy = acknowledged(body);
    }
    assertThat(copy.path("outcome").asText()).isEqualTo("duplicate");
    assertThat(copy.path("status").asInt()).isEqualTo(200);
  }

  private JsonNode allUp() throws IOException {
    JsonNode status = good("status", "--json");
    assertThat(status.path("parts").findValuesAsText("name")).isEqualTo(PARTS);
    assertThat(status.path("parts").findValuesAsText("state")).containsOnly("up");
    assertThat(status.path("processes").findValuesAsText("name"))
        .contains(
            "gateway",
            "console",
            "worker",
            "redis",
            "flink-jobmanager",
            "flink-tm-1",
            "flink-tm-2");
    assertThat(status.path("processes").findValuesAsText("state")).containsOnly("up");
    assertThat(status.path("job_state").asText()).isEqualTo("RUNNING");
    return status;
  }

  private void awaitQuery(String sql, String expected) {
    await(sql).atMost(TIMEOUT).untilAsserted(() -> assertThat(query(sql)).isEqualTo(expected));
  }

  private String query(String sql) {
    CommandRun run = run("query", sql, "--format", "TSV");
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out().strip();
  }

  private void kill(String name) {
    ProcessHandle process = process(name);
    process.destroyForcibly();
    await(name + " to have another process")
        .atMost(TIMEOUT)
        .ignoreExceptions() // until the state file has it
        .until(() -> process(name).pid() != process.pid());
  }

  private ProcessHandle process(String name) {
    return state().processes().stream()
        .filter(process -> process.name().equals(name))
        .flatMap(process -> ProcessHandle.of(process.pid()).stream())
        .findFirst()
        .orElseThrow();
  }

  private StackState state() {
    return new Home(home).state().orElseThrow();
  }

  private List<ProcessHandle> processes() {
    List<ProcessHandle> processes = new ArrayList<>();
    processes.add(ProcessHandle.of(state().supervisor().pid()).orElseThrow());
    state().processes().forEach(p -> processes.add(ProcessHandle.of(p.pid()).orElseThrow()));
    assertThat(processes).hasSizeGreaterThanOrEqualTo(8).allMatch(ProcessHandle::isAlive);
    return processes;
  }

  private JsonNode good(String... arguments) throws IOException {
    CommandRun run = run(arguments);
    for (int runs = 1; runs < MAX_RUNS && run.exitCode() == ExitCode.ERROR; runs++) {
      run = run(arguments);
    }
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run.err()).isZero();
    return run.json();
  }

  private CommandRun run(String... arguments) {
    return CommandRun.run(
        home, Path.of(System.getProperty("hookline.dist")), environment, arguments);
  }
}
