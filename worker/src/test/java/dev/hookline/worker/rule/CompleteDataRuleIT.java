package dev.hookline.worker.rule;

import static dev.hookline.outbox.TestOutbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.Topics;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.status.RecoveryState;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.typed.OrdersTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class CompleteDataRuleIT extends RuleFixture {
  CompleteDataRuleIT() throws IOException {}

  /** An accepted event is stuck at one step of the pipeline after the other. */
  @Test
  void aRuleThatNeedsCompleteDataWaitsForEveryAcceptedEvent() throws Exception {
    shop.issue(ada, minutesAgo(30), "Bug");
    receive(org, webhooks);
    // Two more organisations never got an event, and their reconciler knows it or is late.
    receive("missing", webhooks);
    receive("unchecked", webhooks);
    database.run(
        "INSERT INTO hook_checks (org, checked_until) VALUES ('missing', now()), ('unchecked', now() - INTERVAL 3 DAY), ('"
            + org
            + "', now())");
    database.run(
        "INSERT INTO missed_deliveries (org, event_id, step, delivered_at) SELECT 'missing', 'review', 'found', now()");
    // A user's view that is never due must not hold the rule back.
    database.run(
        "CREATE MATERIALIZED VIEW daily REFRESH EVERY 1 YEAR ENGINE = Memory EMPTY AS SELECT 1 AS x");
    Files.writeString(
        directory.resolve("mine.sql"),
        "-- complete: true\n"
            + VALID
            + ", toDateTime(%d) AS at WHERE subject IN ('missing', 'unchecked', '%s')"
                .formatted(minutesAgo(30).getEpochSecond(), org));

    Map<String, Object> access = Map.of("bootstrap.servers", STACK.kafka().bootstrapServers());
    try (RuleRunner runner = runner("slack");
        Admin kafka = Admin.create(access);
        var producer =
            new KafkaProducer<>(access, new ByteArraySerializer(), new ByteArraySerializer())) {
      TestOutbox.createTopic(kafka);
      table.outbox.insert(List.of(Message.of(TestOutbox.event("review", new byte[1]))));
      awaitDetail(runner, 1, "The outbox has events");
      long offset =
          producer.send(new ProducerRecord<>(Topics.WEBHOOK_EVENTS, new byte[1])).get().offset();
      table.database.update("DELETE FROM outbox WHERE rule = ''");
      awaitDetail(runner, 1, "The job has not read");
      kafka
          .alterConsumerGroupOffsets(
              "hookline-job",
              Map.of(
                  new TopicPartition(Topics.WEBHOOK_EVENTS, 0), new OffsetAndMetadata(offset + 1)))
          .all()
          .get();
      awaitDetail(runner, 0, "for checkpoints of the job");
      assertThat(table.rows("text")).isEmpty();

      awaitRun(runner);
    }
    assertThat(table.rows("org")).containsExactly(org);

    assertRulesWaitForTheUsersTables();
  }

  private void assertRulesWaitForTheUsersTables() throws Exception {
    Path folder = Files.createDirectory(directory.resolve("tables"));
    Files.writeString(
        folder.resolve("paid.sql"), "-- every: 999d\nSELECT count() AS n FROM migrated_own.orders");
    OrdersTable orders = OrdersTable.create(database.writer(), folder);
    TableUpdater updater = new TableUpdater(database.writer(), Runnable::run, Runnable::run);
    String unpaid = "-- complete: true\n" + VALID.replace("'c'", "'unpaid'") + " WHERE (%s) = 0";
    table.database.update("DELETE FROM outbox");
    try (RuleRunner runner = runner(config("slack"), updater::progress)) {
      updater.poll();
      database.run("SYSTEM WAIT VIEW migrated_own.paid");
      orders.store("payment", "{}");
      rule("mine", unpaid.formatted("SELECT count() FROM migrated_own.orders"));
      awaitDetail(runner, 1, "for the stage 'migrated_own.orders'");
      eventually(
          () -> {
            updater.poll();
            assertThat(detail(runner, 1)).startsWith("sends to");
          });

      rule("mine", unpaid.formatted("SELECT sum(n) FROM `migrated_own`.`paid`"));
      awaitDetail(runner, 1, "for the stage 'migrated_own.paid'");
      eventually(
          () -> {
            database.run("SYSTEM REFRESH VIEW migrated_own.paid");
            database.run("SYSTEM WAIT VIEW migrated_own.paid");
            updater.poll();
            assertThat(detail(runner, 1)).startsWith("sends to");
          });
      assertThat(table.rows("text")).isEmpty();

      RecoveryState.UNFINISHED.store(database.writer());
      rule("mine", unpaid.formatted("1"));
      awaitDetail(runner, 1, "for 'hookline recover'");
    }
  }
}
