package dev.hookline.worker.rule;

import static dev.hookline.outbox.TestOutbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.config.Settings;
import dev.hookline.contract.Topics;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.simulator.organisation.Issue;
import dev.hookline.simulator.organisation.Organisation;
import dev.hookline.simulator.organisation.PullRequest;
import dev.hookline.simulator.organisation.Repository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.worker.WorkerConfig;
import dev.hookline.worker.rule.RuleRunner.RuleStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each test has an organisation of its own. The test of the whole stack runs the rules against the
 * real Flink.
 */
class RuleRunnerIT {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.POSTGRES, ServerType.KAFKA, ServerType.CLICKHOUSE);

  private static final Path ROOT = Path.of(System.getProperty("hookline.root"));
  private static final String VALID =
      """
      -- rule: mine
      -- to: team
      -- expire: 6h
      -- text: Look: {title}
      SELECT {org:String} AS subject,
          'c' AS cause,
          '<!channel> "$1" {org} @here' AS title
      """;

  private static EventViews views;

  @TempDir private Path directory;
  @AutoClose private final TestOutbox table = new TestOutbox(STACK.postgres());

  @AutoClose
  private final StubServer flink =
      new StubServer().stub("/jobs/overview", "{\"jobs\":[{\"jid\":\"j\"}]}");

  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final String org = UUID.randomUUID().toString();
  private final List<Webhook> webhooks = new ArrayList<>();
  private final Organisation acme = new Organisation("acme", 1, webhooks::add);
  private final User ada = acme.user("ada");
  private final Repository shop = acme.repository("shop");
  private int checkpoint;

  RuleRunnerIT() throws IOException {}

  @BeforeAll
  static void migrate() {
    views = new EventViews(STACK.clickHouse());
  }

  @AfterAll
  static void drop() throws Exception {
    views.run("DROP DATABASE hookline");
  }

  private Instant minutesAgo(int minutes) {
    return now.minus(Duration.ofMinutes(minutes));
  }

  private void rule(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name + ".sql"), "-- org: " + org + "\n" + text);
  }

  private void shipped(String... names) throws IOException {
    for (String name : names) {
      rule(name, Files.readString(ROOT.resolve("conf/rules/" + name + ".sql")));
    }
  }

  private RuleRunner runner(String template) {
    Map<String, ?> destination =
        Map.of("topic", "alerts", "template", template, "fields", Map.of("routing_key", "k"));
    return new RuleRunner(
        Settings.of(
            WorkerConfig.class,
            Map.of(
                "kafka",
                Map.of("bootstrapServers", STACK.kafka().bootstrapServers()),
                "clickhouse",
                Map.of(
                    "url",
                    STACK.clickHouse().httpUrl(),
                    "analystPassword",
                    STACK.clickHouse().analystPassword(),
                    "queryTimeout",
                    "1min"),
                "flink",
                flink.base().toString(),
                "rules",
                directory.toString(),
                "destinations",
                Map.of("team", destination, "archive", destination))),
        table.outbox);
  }

  /** Runs the rules as a new worker does. */
  private List<String> run(String template) throws InterruptedException {
    try (RuleRunner runner = runner(template)) {
      runner.runOnce();
      return runner.statuses().stream()
          .filter(status -> !status.state().equals("running"))
          .map(RuleStatus::detail)
          .toList();
    }
  }

  @Test
  void theShippedRulesReportEachCauseOnceAlsoWhenTheLogIsReadAgain() throws Exception {
    shop.push(ada, minutesAgo(900), "main", shop.commit(ada, minutesAgo(901), "README"));
    shop.deploy(minutesAgo(800), "production", shop.head()).status(minutesAgo(799), "failure");
    shop.deploy(minutesAgo(700), "production", shop.head()).status(minutesAgo(9), "failure");
    shop.deploy(minutesAgo(8), "staging", shop.head()).status(minutesAgo(7), "failure");
    shop.deploy(minutesAgo(6), "production", shop.head()).status(minutesAgo(5), "success");
    shop.issue(ada, minutesAgo(30), "Bug", "incident").close(ada, minutesAgo(20));
    int minute = 60;
    for (String conclusion : List.of("success", "failure", "cancelled", "failure", "success")) {
      shop.workflowRun(ada, minutesAgo(minute--), "CI", "push", "main")
          .complete(minutesAgo(minute--), conclusion);
    }
    shop.workflowRun(ada, minutesAgo(3), "CI", "push", "feature")
        .complete(minutesAgo(2), "failure");
    views.run(
        "INSERT INTO missed_deliveries SELECT '"
            + org
            + "', 'github', '7', 'lost', 'found', now() - 7200");
    views.run(
        "INSERT INTO rejected_events (org, reason, received_at) SELECT '"
            + org
            + "', 'malformed_body', now()");
    shipped("data-incomplete", "deployment-failed", "incident", "workflow-failing");
    for (int reading = 0; reading < 2; reading++) {
      views.insert(org, webhooks);
      views.refresh();
      assertThat(run("slack")).isEmpty();
      assertThat(
              table.rows(
                  "resolves, split_part(text, ':', CASE rule WHEN 'data-incomplete' THEN 2 ELSE 1 END)"))
          .containsExactly(
              "f  hook 7 misses 1 of its deliveries. Run hookline reconcile github.",
              "f  the job rejected 1 of its events as malformed_body. Run hookline rejects list.",
              "f The deployment of acme/shop to production failed",
              "f Incident acme/shop#1 was opened",
              "t Incident acme/shop#1 was resolved",
              "f Workflow CI fails on main of acme/shop",
              "t Workflow CI passes again on main of acme/shop");
      assertThat(Set.copyOf(table.rows("order_key")))
          .as("a trigger and its resolve share a key")
          .hasSize(5);
    }
  }

  @Test
  void aDeployingWorkflowIsReportedWhenItFailsHoweverLongItHasWaited() throws Exception {
    views.run(
        """
        INSERT INTO catalogs SELECT '%s', '{"deployments": [{"by": "workflow", "name": "Deploy"}]}', 1
        """
            .formatted(org));
    shop.push(ada, minutesAgo(900), "main", shop.commit(ada, minutesAgo(901), "README"));
    shop.workflowRun(ada, minutesAgo(800), "Deploy", "push", "main")
        .complete(minutesAgo(799), "failure");
    shop.workflowRun(ada, minutesAgo(700), "Deploy", "push", "main")
        .complete(minutesAgo(9), "failure");
    shop.workflowRun(ada, minutesAgo(8), "Deploy", "push", "main")
        .complete(minutesAgo(7), "success");
    shipped("deployment-failed");
    views.insert(org, webhooks);
    views.refresh();
    assertThat(run("slack")).isEmpty();
    assertThat(table.rows("extract(epoch FROM caused_at)::bigint"))
        .containsExactly(Long.toString(minutesAgo(9).getEpochSecond()));
  }

  @Test
  void theSubscriptionOfTheDocsPostsTwoDeliveriesWithEqualContentTwice() throws Exception {
    Matcher example =
        Pattern.compile("(?s)-- rule: releases.*?(?=```)")
            .matcher(Files.readString(ROOT.resolve("docs/guides/rules.md")));
    assertThat(example.find()).isTrue();
    rule("releases", example.group());
    try (RuleRunner runner = runner("json")) {
      for (String delivery : List.of("1", "2", "1")) {
        views.run(
            "INSERT INTO normalized_events (org, source, event_type, event_id, received_at, payload) SELECT '%s', 'github', 'release', '%s', now(), '{}'"
                .formatted(org, delivery));
        runner.runOnce();
      }
    }
    assertThat(table.rows("destination")).containsExactly("archive", "archive");
  }

  @Test
  void aLargeResultIsReadCompletelyAndOrdinalsSeparateTheMessagesOfOneCause() throws Exception {
    // Three quarters of the rows are in one minute.
    rule(
        "mine",
        VALID.replace("{org:String}", "concat({org:String}, toString(number % 7))")
            + ", number AS ordinal, toDateTime("
            + now.getEpochSecond()
            + " - greatest(number, 3000)) AS at FROM numbers(4000); ");
    assertThat(run("slack")).isEmpty();
    assertThat(table.rows("caused_at")).hasSize(4_000);
  }

  /**
   * Both pull requests are three days old. The review of the first is stuck at one step after the
   * other.
   */
  @Test
  void aReviewDuringAnOutageGivesNoReminderAndSilenceGivesOne() throws Exception {
    Instant opened = now.minus(Duration.ofHours(73));
    PullRequest reviewed = shop.pullRequest(ada, opened, "one", shop.commit(ada, opened, "a"));
    shop.pullRequest(ada, opened, "two", shop.commit(ada, opened, "b"));
    shop.pullRequest(ada, minutesAgo(47 * 60), "young", shop.commit(ada, opened, "c"));
    views.insert(org, webhooks);
    // Two more organisations never got the review, and their reconciler knows it or is late.
    views.insert("missing", webhooks);
    views.insert("unchecked", webhooks);
    views.run(
        "INSERT INTO hook_checks (org, checked_until) VALUES ('missing', now()), ('unchecked', now() - INTERVAL 3 DAY), ('"
            + org
            + "', now())");
    views.run(
        "INSERT INTO missed_deliveries (org, event_id, step, delivered_at) SELECT 'missing', 'review', 'found', now()");
    views.refresh("v_pull_requests");
    // A user's view that is never due must not hold the rule back.
    views.run(
        "CREATE MATERIALIZED VIEW daily REFRESH EVERY 1 YEAR ENGINE = Memory EMPTY AS SELECT 1 AS x");
    reviewed.review(acme.user("bob"), opened.plusSeconds(3600), "approved");
    Files.copy(ROOT.resolve("conf/rules/review-waiting.sql"), directory.resolve("review.sql"));
    Map<String, Object> access = Map.of("bootstrap.servers", STACK.kafka().bootstrapServers());
    try (RuleRunner runner = runner("slack");
        Admin kafka = Admin.create(access);
        var producer =
            new KafkaProducer<>(access, new ByteArraySerializer(), new ByteArraySerializer())) {
      TestOutbox.createTopic(kafka);
      table.outbox.insert(List.of(Message.of(TestOutbox.event("review", new byte[1]))));
      awaitDetail(runner, 1, "for events in the outbox to reach Kafka");
      long offset =
          producer.send(new ProducerRecord<>(Topics.WEBHOOK_EVENTS, new byte[1])).get().offset();
      table.database.update("DELETE FROM outbox WHERE rule = ''");
      awaitDetail(runner, 1, "for the job to read Kafka");
      kafka
          .alterConsumerGroupOffsets(
              "hookline-job",
              Map.of(
                  new TopicPartition(Topics.WEBHOOK_EVENTS, 0), new OffsetAndMetadata(offset + 1)))
          .all()
          .get();
      awaitDetail(runner, 0, "for checkpoints of the job");
      views.insert(org, webhooks);
      awaitDetail(runner, 1, "for ClickHouse to refresh the views");
      assertThat(table.rows("text")).isEmpty();
      awaitRun(runner);
    }
    assertThat(table.rows("text"))
        .singleElement()
        .asString()
        .startsWith("acme/shop#2 has waited 3 days for a review");
  }

  private void awaitRun(RuleRunner runner) {
    // ClickHouse records refreshes in whole seconds.
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              views.refresh();
              assertThat(detail(runner, 1)).matches("for .* (missing|unchecked)");
            });
  }

  private void awaitDetail(RuleRunner runner, int checkpointsPerRun, String expected) {
    eventually(() -> assertThat(detail(runner, checkpointsPerRun)).isEqualTo(expected));
  }

  /** After enough runs for the marker to pass every step that is not blocked. */
  private String detail(RuleRunner runner, int checkpointsPerRun) throws InterruptedException {
    for (int run = 0; run < 3; run++) {
      checkpoint += checkpointsPerRun;
      flink.stub("/jobs/j/checkpoints", "{\"counts\":{\"completed\":" + checkpoint + "}}");
      runner.runOnce();
    }
    return runner.statuses().get(0).detail();
  }

  @ParameterizedTest
  @CsvSource({
    "slack, /text, Look: &lt;!channel&gt; \"$1\" {org} @ here",
    "jira-comment, /body, Look: <!channel> \"$1\" {org} @here",
    "json, /data/cause, c",
    "pagerduty, /routing_key, k",
    "pagerduty, /event_action, resolve",
    "own.json, /a/0, c of mine"
  })
  void aTemplateEscapesEveryValue(String template, String pointer, String expected)
      throws Exception {
    Files.writeString(directory.resolve("own.json"), "{\"a\": [\"{cause} of {rule}\"]}");
    rule("mine", VALID + ", true AS resolves");
    assertThat(run(template)).isEmpty();
    assertThat(
            new ObjectMapper()
                .readTree(table.rows("convert_from(body, 'UTF8')").get(0))
                .at(pointer)
                .asText())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      rule: mine   | rule: good    | 2: 'rule' is also the name
      to: team     | to: teem      | 3: 'to' must be one of the destinations
      expire: 6h   | expires: 6h   | 4: 'expires' is unknown
      expire: 6h   | expire: 8d    | 4: 'expire' must be a duration from 1min to 7d
      {title}      | {titel}       | 5: 'text' uses {titel}
      {org:String} | 's'           | 6: a rule runs once for each organisation
      AS cause     | AS reason     | 6: column 'cause' is missing
      'c' AS cause | 1 AS cause    | 7: column 'cause' is UInt8
      'c' AS cause | nope AS cause | 7: Unknown expression identifier `nope`
      'c' AS cause | 'c' 'd' cause | 7: Syntax error
      'c' AS cause | toString(toInt8('(line 9999999999, col 1)')) AS cause | 6: Cannot parse
      """)
  void anInvalidRuleIsReportedWithItsLineAndStopsNoOther(String valid, String invalid, String error)
      throws Exception {
    rule("good", VALID.replace("mine", "good"));
    rule("mine", VALID.replace(valid, invalid));
    rule("next", VALID.replace("mine", "next"));
    assertThat(run("slack")).singleElement().asString().startsWith("mine.sql:" + error);
    assertThat(table.rows("rule")).containsExactly("good", "next");
  }

  @Test
  void aReopenedIncidentIsReportedAgain() throws Exception {
    shipped("incident");
    Issue incident = shop.issue(ada, minutesAgo(30), "Bug", "incident");
    for (Runnable step :
        List.<Runnable>of(
            () -> incident.close(ada, minutesAgo(20)),
            () -> incident.reopen(ada, minutesAgo(10)),
            () -> incident.close(ada, now))) {
      step.run();
      views.insert(org, webhooks);
      views.refresh("v_issues", "v_incidents");
      assertThat(run("slack")).isEmpty();
    }
    assertThat(table.rows("split_part(text, ' ', 4)"))
        .containsExactly("opened:", "resolved:", "reopened:", "resolved:");
  }
}
