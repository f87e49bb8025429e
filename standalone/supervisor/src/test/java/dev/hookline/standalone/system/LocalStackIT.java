package dev.hookline.standalone.system;

import static dev.hookline.standalone.system.RunningStack.TIMEOUT;
import static dev.hookline.standalone.system.RunningStack.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CommandRun;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.gateway.GatewaySender;
import dev.hookline.config.Secret;
import dev.hookline.contract.Topics;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.schema.EventLoader;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.demo.AlertsDemo;
import dev.hookline.standalone.demo.PipelineDemo;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses one local stack as an operator would. The stack starts from the release archive without the
 * delivery metrics. The tests follow the guides, restart the stack, and then inject faults into its
 * processes.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalStackIT {

  /** The reader's working directory, with the data directory and a link to {@code hookline}. */
  private static final Path DIRECTORY = Checkout.root().resolve("target/local-stack-it");

  private static final Pattern GUIDE_STEP =
      Pattern.compile(
          "(?:<!-- test: (\\w+) -->\\s+)?```sh\\n(.*?)```\\s+(?:```text\\n(.*?)```)?",
          Pattern.DOTALL);

  private static final String SHELL_SCRIPT =
      """
      exec 2>.errors
      set -a -e -o pipefail
      source .variables
      LC_ALL=C.UTF-8 HOOKLINE_HOME=$PWD/.hookline PATH=$PWD:$PATH
      %s
      { export -p; declare -f; } >.variables
      """;

  private static final long EXAMPLES = 329;

  @AutoClose private static AlertsDemo alerts;
  @AutoClose private static RunningStack stack;

  @BeforeAll
  static void start() throws IOException {
    FileTree.delete(DIRECTORY);
    List<String> hookline = RunningStack.installArchive(DIRECTORY);
    // The quickstart sends a sample from conf.
    Files.createSymbolicLink(DIRECTORY.resolve("conf"), Path.of("my tools/conf"));
    Files.createFile(DIRECTORY.resolve(".variables"));
    alerts = new AlertsDemo(new PipelineDemo().alertScenario());
    stack =
        RunningStack.start(hookline, DIRECTORY.resolve(".hookline"), alerts.environment(Map.of()));
  }

  /**
   * Runs the {@code sh} blocks of a guide, as a reader would in a new terminal.
   *
   * <ul>
   *   <li>Every command must succeed. Variables and functions stay for the next block.
   *   <li>A {@code text} block right after a block is its standard output. {@code …} matches any
   *       text.
   *   <li>After the line {@code <!-- test: repeat -->}, a block is repeated until it passes.
   *   <li>After the line {@code <!-- test: skip -->}, a block does not run.
   *   <li>The default addresses of the gateway and ClickHouse become those of the stack.
   * </ul>
   */
  @ParameterizedTest
  @Order(1)
  @ValueSource(
      strings = {
        "sink-clickhouse/docs/summing-views.md",
        "sink-clickhouse/docs/materialized-views.md",
        "docs/quickstart.md",
        "docs/connect/stripe.md",
        "docs/connect/own-webhooks.md",
        "docs/connect/backend.md",
        "docs/connect/custom-sources.md",
        "docs/connect/redact.md",
        "docs/connect/exports.md"
      })
  void everyCommandPrintsWhatTheGuideShows(String guide) throws IOException {
    Files.writeString(DIRECTORY.resolve(".variables"), "");
    List<MatchResult> steps =
        GUIDE_STEP.matcher(Files.readString(Checkout.root().resolve(guide))).results().toList();
    assertThat(steps).as("the blocks of %s", guide).anyMatch(step -> step.group(3) != null);
    for (MatchResult step : steps) {
      if ("repeat".equals(step.group(1))) {
        await(step.group(2)).untilAsserted(() -> follow(step));
      } else if (!"skip".equals(step.group(1))) {
        follow(step);
      }
    }
  }

  /**
   * The job restarts with summing views on three tables. One is on {@code pull_requests}, for which
   * the job has no writer yet because no event had a pull request, and one is in the database of
   * derived tables, which the job's user may not see.
   */
  @Test
  @Order(2)
  void downAndUpKeepTheDataAndTheAddressesAndSummingViewsAreNamed() throws IOException {
    shell(
        """
        sql() {
          login=hookline_migration:$(cat .hookline/passwords/migration)
          curl -sS --fail-with-body -u "$login" http://127.0.0.1:8123 --data-binary "$1"
        }
        sum() {
          sql "CREATE MATERIALIZED VIEW $1 ENGINE = SummingMergeTree ORDER BY org
            AS SELECT org, count() AS total FROM hookline.$2 GROUP BY org"
        }
        sql 'CREATE DATABASE IF NOT EXISTS hookline_own'
        sum hookline.sum_of_normalized_events normalized_events
        sum hookline.sum_of_pull_requests pull_requests
        sum hookline_own.hidden_sum normalized_events""");

    restart();

    stack.deliver(issues(96, "restarted", 1).get(0));
    String total = "SELECT sum(total) FROM sum_of_normalized_events WHERE org = 'acme'";
    await(total).until(() -> stack.installation.auditor().text(total, "TSV").equals("1\n"));
    String page =
        "curl -sSf -u \"hookline:$(cat .hookline/passwords/console)\" %s/api/pipeline"
            .formatted(stack.installation.console().orElseThrow());
    for (String command : List.of(page, "./hookline status")) {
      await(command)
          .untilAsserted(
              () ->
                  assertThat(shell(command))
                      .contains(
                          "sum_of_normalized_events",
                          "sum_of_pull_requests",
                          "hidden_sum",
                          "derived-tables.md")
                      .doesNotContain("fill_events_by_hour"));
    }
    shell(
        """
        sql 'DROP VIEW hookline.sum_of_normalized_events'
        sql 'DROP VIEW hookline.sum_of_pull_requests'
        sql 'DROP VIEW hookline_own.hidden_sum'""");
  }

  @Test
  void anInvalidConnectionStopsUpBeforeAnythingIsMigrated(@TempDir Path home) throws IOException {
    Path connections = Files.createDirectories(home.resolve("connections"));
    Files.writeString(
        connections.resolve("acme.custom-old.yaml"), "description: {redact: ip|email}");

    CommandRun up =
        CommandRun.run(home, Checkout.dist(), Map.of("PATH", System.getenv("PATH")), "up");

    assertThat(up.exitCode()).isEqualTo(2);
    assertThat(up.err()).contains("acme.custom-old.yaml", "redact");
    assertThat(home.resolve("clickhouse")).doesNotExist();
  }

  private static void restart() throws IOException {
    JsonNode endpoints = stack.succeed("up", "--json").json().path("endpoints");
    String identities = "SELECT org, source, event_id FROM v_events";
    List<String> events = stack.rows(identities);
    List<ProcessHandle> processes = stack.processes();

    assertThat(stack.succeed("down", "--json").json().path("stopped")).hasSize(processes.size());
    assertThat(processes).noneMatch(ProcessHandle::isAlive);

    assertThat(stack.succeed("up", "--detach", "--json").json().path("endpoints"))
        .isEqualTo(endpoints);
    stack.awaitAllUp();
    // The last event of a guide may have arrived only after the first query.
    assertThat(stack.rows(identities)).containsAll(events).doesNotHaveDuplicates();
  }

  @Test
  @Order(3)
  void aPullRequestThatIsSentWhileKafkaIsPausedArrivesThroughTheOutbox() throws Throwable {
    Instant opened = Instant.now().minusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 99, webhooks::add);
    User ada = acme.user("ada");
    SimulatedRepository till = acme.repository("till");
    till.draftPullRequest(ada, opened, "fix", till.commit(ada, opened, "README"))
        .readyForReview(ada, opened.plusSeconds(60));
    awaitEmptyOutbox();

    stack.whileKafkaIsPaused(
        () -> {
          for (Webhook webhook : webhooks) {
            stack.deliver(webhook);
          }
          assertThat(eventsInOutbox()).isEqualTo(webhooks.size());
        });

    stack.awaitRows(
        "SELECT count() FROM v_events WHERE repo_name = 'acme/till'",
        Integer.toString(webhooks.size()));
    stack.awaitRows("SELECT count() FROM pull_requests FINAL", "1");
  }

  @Test
  @Order(4)
  void aKilledGatewayIsRestartedAndTheExamplesPassTheAuditAndARebuild() throws Exception {
    String eventsOfAcme = "SELECT count() FROM v_events WHERE org = 'acme'";
    long earlierEvents = stack.number(eventsOfAcme);
    ProcessHandle gateway = stack.process("gateway");
    gateway.destroyForcibly();
    await("another gateway")
        .ignoreExceptions() // until the state file has it
        .until(() -> stack.process("gateway").pid() != gateway.pid());
    stack.awaitAllUp();

    // Each example is sent only once. A slow machine may answer a few with 503, and those may or
    // may not be stored.
    JsonNode examples =
        stack.run("send", "--source=github", "--org=acme", "--examples", "--json").json();
    long accepted = examples.at("/by_status/202").asLong();
    assertThat(accepted).as(examples.toString()).isGreaterThan(300);
    awaitEmptyOutbox();
    JsonNode audit = stack.audit();
    long rows = audit.path("rows").asLong();
    assertThat(stack.number(eventsOfAcme) - earlierEvents).isBetween(accepted, EXAMPLES);
    assertThat(audit.path("accepted").asLong()).isEqualTo(rows);
    assertThat(audit.path("rejected").asLong()).isZero();
    await("the status to show the deliveries")
        .untilAsserted(
            () ->
                assertThat(stack.run("status").out())
                    .contains("behind by 0 records")
                    .containsPattern("\nacme +20"));
    rebuildRestoresAnEmptiedTable();
  }

  private static void rebuildRestoresAnEmptiedTable() throws IOException {
    String content = "SELECT sum(sipHash64(number, event_id, version)) FROM pull_requests FINAL";
    List<String> writtenByJob = stack.rows(content);
    stack.installation.requireWriter().text("TRUNCATE TABLE pull_requests", "TSV");
    JsonNode rebuild = stack.succeed("rebuild", "--wait=" + TIMEOUT.toSeconds(), "--json").json();
    assertThat(stack.rows("SELECT event_id FROM v_events WHERE source NOT LIKE 'custom-%'"))
        .hasSize(rebuild.path("events").asInt());
    assertThat(stack.rows(content)).isEqualTo(writtenByJob);
  }

  @Test
  @Order(5)
  void noPortServesAStranger() throws Exception {
    stack.awaitAllUp();
    Stranger stranger = new Stranger(stack);
    stranger.assertEveryPortRefuses();
    stranger.assertPublicSecretIsRefused();
  }

  /** This comes after the audit, because its alert is about a reject, which the audit counts. */
  @Test
  @Order(6)
  void aKilledWorkerSendsOneAlertWhichTheCommandsAndThePageShow() throws IOException {
    AlertsChecks checks = new AlertsChecks(stack, alerts);
    checks.theDemoGivesOneMessageWhichTheCommandsShow();
    checks.everyShippedRuleRunsAndThePageShowsTheMessage();
  }

  @Test
  @Order(7)
  void deliveriesThatGot503ArriveAfterOneReconcileRun() {
    List<Webhook> webhooks = issues(98, "reconciled", 40);
    GatewaySender gateway =
        new GatewaySender(
            stack.installation.gateway(),
            new Secret(stack.installation.webhookSecret("acme", "github", Map.of())),
            Sleeper.SYSTEM,
            System.out::println);
    try (FakeApiServer api = new FakeApiServer(Instant.now())) {
      for (int i = 0; i < webhooks.size(); i++) {
        api.hooks.attempt(webhooks.get(i), i % 20 == 0 ? 503 : 202);
        if (i % 20 > 0) {
          gateway.accept(EventLoader.delivery("acme", webhooks.get(i)));
        }
      }
      api.sleep(Duration.ofMinutes(11));

      CommandRun second =
          stack.killAndRepeat(api, "/attempts", "reconcile", "github", "--org=acme");

      assertThat(second.toString()).contains("asked for 2 redeliveries");
      api.hooks.requested.forEach(webhook -> gateway.accept(EventLoader.delivery("acme", webhook)));
    }
    stack.awaitRows(
        "SELECT count(), uniqExact(entity_id) FROM v_events WHERE repo_name = 'acme/reconciled'",
        "40\t40");
    await("the status to show the redeliveries")
        .untilAsserted(
            () ->
                assertThat(stack.run("status", "--all").out())
                    .contains("hook 7 of acme: complete from", " 0 missing, 2 redelivered")
                    .contains("of acme/github: last matched at"));
  }

  /** Returns the webhooks of new issues in a new repository. */
  @Test
  @Order(4)
  @Thorough
  void theLargestPayloadsReachTheCurrentStateAndPassTheAudit() throws IOException {
    Files.writeString(
        Files.createDirectories(DIRECTORY.resolve(".hookline/conf/tables")).resolve("large.yaml"),
        "{source: github, types: [large], key: [item], columns: {item: {path: item, type: UInt64}, amount: {path: amount, type: Int64}}}");
    stack.succeed("migrate");
    long taskManager = stack.process("flink-tm-1").pid();
    byte[] noise = new byte[Topics.MAX_BODY_BYTES / 4 * 3 - 100];
    new Random(1).nextBytes(noise);
    String text = Base64.getEncoder().encodeToString(noise);

    for (int amount = 1; amount <= 3; amount++) {
      String body = "{\"text\":\"" + text + "\",\"item\":1,\"amount\":" + amount + "}";
      stack.deliver(
          new Webhook("github", "large", "large-" + amount, Instant.now(), body.getBytes(UTF_8)));
    }

    stack.awaitRows("SELECT count(), sum(amount) FROM hookline_own.large", "3\t6");
    stack.awaitRows("SELECT amount FROM hookline_own.large_current", "3");
    stack.audit();
    assertThat(stack.process("flink-tm-1").pid()).isEqualTo(taskManager);
  }

  private static List<Webhook> issues(long id, String repository, int count) {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", id, webhooks::add);
    SimulatedRepository created = acme.repository(repository);
    User author = acme.user(repository);
    Instant now = Instant.now();
    IntStream.range(0, count).forEach(i -> created.issue(author, now, "Bug"));
    return webhooks;
  }

  private static void awaitEmptyOutbox() {
    await("an empty outbox").until(() -> eventsInOutbox() == 0);
  }

  private static int eventsInOutbox() throws IOException {
    CommandRun list = stack.succeed("outbox", "list", "--to=webhook-events", "--json");
    return list.json().path("messages").size();
  }

  private static void follow(MatchResult step) throws IOException {
    String output = shell(step.group(2));
    if (step.group(3) != null) {
      String expected =
          Stream.of(withAddresses(step.group(3)).strip().split("…", -1))
              .map(Pattern::quote)
              .collect(Collectors.joining("(?s:.*)"));
      assertThat(output).as(step.group(2)).matches(expected);
    }
  }

  /**
   * Runs commands that must succeed in the reader's terminal, and returns their standard output.
   */
  private static String shell(String commands) throws IOException {
    String script = SHELL_SCRIPT.formatted(withAddresses(commands));
    CommandOutput output = CommandOutput.of(DIRECTORY, TIMEOUT, List.of("bash", "-c", script));
    assertThat(output.exitCode())
        .as("%s%n%s%n%s", commands, output.text(), Files.readString(DIRECTORY.resolve(".errors")))
        .isZero();
    return output.text();
  }

  private static String withAddresses(String text) {
    return text.replace("127.0.0.1:8080", stack.installation.gateway().getAuthority())
        .replace("127.0.0.1:8123", stack.installation.clickhouse().url().getAuthority());
  }
}
