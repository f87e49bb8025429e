package dev.hookline.worker.rule;

import static dev.hookline.outbox.TestOutbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.Topics;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.simulator.organisation.PullRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/** Rules that must not send yet. */
class WaitingRulesIT extends RuleFixture {

  private int checkpoint;

  WaitingRulesIT() throws IOException {}

  @Test
  void noMessageIsSentFromHalfOfAnUpdate() throws Exception {
    shipped("incident");
    rule("mine", VALID);
    shop.issue(ada, minutesAgo(30), "Bug", "incident");
    views.insert(org, webhooks);
    views.updateFacts();
    // What a killed writer leaves, and what a paused one inserts after the last mark of another.
    for (String half :
        List.of(
            "INSERT INTO fact_scopes (org, scope, state, version) VALUES ('%s', 'x', 'writing', 1)",
            "INSERT INTO fact_incidents (org, scope, issue_key, opened_at, version) VALUES ('%s', 'x', 'stale', now(), 1)")) {
      table.database.update("DELETE FROM outbox");
      views.run(half.formatted(org));
      try (RuleRunner runner = runner("slack")) {
        runner.runOnce();
        assertThat(runner.statuses().get(0).detail()).contains("has not finished an update");
        assertThat(table.rows("rule")).as("the rule without facts").containsExactly("mine");

        views.updateFacts();
        runner.runOnce();
        assertThat(table.rows("rule")).containsExactlyInAnyOrder("mine", "incident");
      }
    }
  }

  /**
   * Both pull requests are three days old. The review of the first is stuck at one step after the
   * other. The last steps are a stopped facts task and a failed scope.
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
    views.updateFacts();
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
      awaitDetail(runner, 1, "for the worker to update the facts");
      String scope =
          "INSERT INTO fact_scopes (org, scope, state, version) VALUES ('" + org + "', 'x', ";
      views.run(scope + "'failed', 1)");
      views.run("INSERT INTO fact_progress SELECT now() + INTERVAL 1 DAY");
      eventually(
          () -> assertThat(detail(runner, 1)).matches("for .* (missing|unchecked|" + org + ")"));
      assertThat(table.rows("text")).isEmpty();
      views.run("TRUNCATE TABLE fact_progress");
      awaitRun(runner);
    }
    assertThat(table.rows("text"))
        .singleElement()
        .asString()
        .startsWith("acme/shop#2 has waited 3 days for a review");
  }

  private void awaitRun(RuleRunner runner) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              views.updateFacts();
              assertThat(detail(runner, 1)).matches("for .* (missing|unchecked)");
              assertThat(table.rows("text")).isNotEmpty();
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
}
