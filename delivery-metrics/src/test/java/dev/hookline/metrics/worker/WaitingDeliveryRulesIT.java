package dev.hookline.metrics.worker;

import static dev.hookline.outbox.TestOutbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.alerts.AlertRule;
import dev.hookline.alerts.RuleQuery;
import dev.hookline.contract.Topics;
import dev.hookline.factstore.FactProgress;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.worker.WorkerConfig;
import dev.hookline.worker.rule.RuleRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/** Tests that alert rules hold back their messages while the facts may be incomplete. */
class WaitingDeliveryRulesIT extends DeliveryRuleFixture {

  /** The organisation whose progress is published before each run, as a worker would. */
  private Optional<String> currentOrg = Optional.empty();

  WaitingDeliveryRulesIT() throws IOException {}

  @Override
  protected String detail(RuleRunner runner, int checkpointsPerRun) throws InterruptedException {
    currentOrg.ifPresent(
        name -> database.run("INSERT INTO fact_progress SELECT '" + name + "', now64(3)"));
    return super.detail(runner, checkpointsPerRun);
  }

  @Test
  void noMessageIsSentFromHalfOfAnUpdate() throws Exception {
    shipped("incident");
    rule("mine", VALID);
    shop.issue(ada, minutesAgo(30), "Bug", "incident");
    receive(org, webhooks);
    updateFacts();
    // Two half-finished updates: the mark that a killed writer leaves, and a row that a paused
    // writer inserts after another writer has finished.
    for (String half :
        List.of(
            "INSERT INTO fact_scopes (org, scope, state, version) VALUES ('%s', 'x', 'writing', 1)",
            "INSERT INTO fact_incidents (org, scope, issue_key, opened_at, version) VALUES ('%s', 'x', 'stale', now(), 1)")) {
      table.database.update("DELETE FROM outbox");
      database.run(half.formatted(org));
      try (RuleRunner runner = runner("slack")) {
        runner.runOnce();
        assertThat(runner.statuses().get(0).detail()).contains("has not finished an update");
        assertThat(table.rows("rule")).as("the rule without facts").containsExactly("mine");

        updateFacts();
        runner.runOnce();
        assertThat(table.rows("rule")).containsExactlyInAnyOrder("mine", "incident");
      }
    }
  }

  @Test
  void aReviewDuringAnOutageGivesNoReminderAndSilenceGivesOne() throws Exception {
    // Both pull requests are five days old. The review of the first is held back by a stopped facts
    // task, and then by a failed scope.
    Instant opened = now.minus(Duration.ofDays(5));
    SimulatedPullRequest reviewed =
        shop.pullRequest(ada, opened, "one", shop.commit(ada, opened, "a"));
    shop.pullRequest(ada, opened, "two", shop.commit(ada, opened, "b"));
    shop.pullRequest(ada, minutesAgo(47 * 60), "young", shop.commit(ada, opened, "c"));
    receive(org, webhooks);
    // Two more organisations never received the review. The reconciler of one knows that it is
    // missing, and that of the other is behind.
    receive("missing", webhooks);
    receive("unchecked", webhooks);
    database.run(
        "INSERT INTO hook_checks (org, checked_until) VALUES ('missing', now()), ('unchecked', now() - INTERVAL 3 DAY), ('"
            + org
            + "', now())");
    database.run(
        "INSERT INTO missed_deliveries (org, event_id, step, delivered_at) SELECT 'missing', 'review', 'found', now()");
    updateFacts();
    reviewed.review(acme.user("bob"), opened.plusSeconds(3600), "approved");
    // The rule is quiet on weekends, and the test may run on one.
    Instant monday =
        now.atZone(ZoneOffset.UTC).with(TemporalAdjusters.next(DayOfWeek.MONDAY)).toInstant();
    Files.writeString(directory.resolve("review.sql"), reviewRuleAt(monday));
    Map<String, Object> access = Map.of("bootstrap.servers", STACK.kafka().bootstrapServers());
    try (RuleRunner runner = runner("slack");
        Admin kafka = Admin.create(access);
        var producer =
            new KafkaProducer<>(access, new ByteArraySerializer(), new ByteArraySerializer())) {
      TestOutbox.createTopic(kafka);
      long offset =
          producer.send(new ProducerRecord<>(Topics.WEBHOOK_EVENTS, new byte[1])).get().offset();
      kafka
          .alterConsumerGroupOffsets(
              "hookline-job",
              Map.of(
                  new TopicPartition(Topics.WEBHOOK_EVENTS, 0), new OffsetAndMetadata(offset + 1)))
          .all()
          .get();
      receive(org, webhooks);
      awaitDetail(runner, 1, "for the stage 'facts'");
      String scope =
          "INSERT INTO fact_scopes (org, scope, state, version) VALUES ('" + org + "', 'x', ";
      database.run(scope + "'failed', 1)");
      currentOrg = Optional.of(FactProgress.ALL);
      eventually(
          () -> assertThat(detail(runner, 1)).matches("for .* (missing|unchecked|" + org + ").*"));
      assertThat(table.rows("text")).isEmpty();
      // The facts of the other organisations stay behind, and must not delay this one.
      updateFacts();
      database.run("TRUNCATE TABLE fact_progress");
      currentOrg = Optional.of(org);
      awaitRun(runner);
    }
    assertThat(table.rows("text"))
        .singleElement()
        .asString()
        .matches("acme/shop#2 has waited \\d+ working days for its first review.*");
  }

  @Test
  void aReminderSkipsTheWeekendOfTheCatalogsTimeZoneAndComesOnce() throws Exception {
    // Berlin's clocks go forward on Sunday, 29 March 2026.
    for (String ready : List.of("03-25T10:00", "03-26T10:00", "03-27T23:30", "03-28T00:30")) {
      Instant at = inBerlin(ready);
      shop.pullRequest(ada, at, "b" + at.getEpochSecond(), shop.commit(ada, at, "a"));
    }
    receive(org, webhooks);
    database.run(
        "INSERT INTO catalogs (org, document, version) SELECT '%s', '{\"timezone\": \"Europe/Berlin\"}', 1"
            .formatted(org));
    updateFacts();

    assertThat(remindersAt("03-27T09:59")).isEmpty();
    assertThat(remindersAt("03-27T23:59")).containsExactly("#1 has waited 2");
    // In UTC it is still Friday, and then still Sunday.
    assertThat(remindersAt("03-28T00:01")).isEmpty();
    assertThat(remindersAt("03-29T23:59")).isEmpty();
    assertThat(remindersAt("03-30T00:01")).containsExactly("#1 has waited 2");
    assertThat(remindersAt("03-30T09:59")).containsExactly("#1 has waited 2");
    assertThat(remindersAt("03-30T10:00")).containsExactly("#1 has waited 3", "#2 has waited 2");
    assertThat(remindersAt("03-31T23:29")).hasSize(2);
    assertThat(remindersAt("03-31T23:59")).hasSize(3).endsWith("#3 has waited 2");
    assertThat(remindersAt("04-01T00:00")).hasSize(4).endsWith("#4 has waited 2");
    assertThat(table.rows("text")).as("one message for each").hasSize(4);
  }

  private static Instant inBerlin(String time) {
    return LocalDateTime.parse("2026-" + time).atZone(ZoneId.of("Europe/Berlin")).toInstant();
  }

  /** Runs the rule as a new worker would at a time in Berlin, and stores its messages. */
  private List<String> remindersAt(String time) throws IOException {
    Instant at = inBerlin(time);
    AlertRule rule =
        AlertRule.read(Files.writeString(directory.resolve("review.sql"), reviewRuleAt(at)));
    WorkerConfig config = config("slack");
    List<Message> messages = new ArrayList<>();
    new RuleQuery(rule, config.alerts(), config.clickhouse().auditor())
        .read(org, at.minus(rule.expire()), at, messages::addAll);
    table.outbox.insert(messages);
    return messages.stream()
        .map(message -> message.text().replaceAll("acme/shop| working days.*", ""))
        .toList();
  }
}
