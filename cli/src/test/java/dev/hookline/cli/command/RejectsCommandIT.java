package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.audit.AuditedLog;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.TestInstallation;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.HashKey;
import dev.hookline.config.HashKeyStore;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Headers;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.contract.WireRecord;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code hookline rejects} against the servers of {@link AuditedLog}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RejectsCommandIT extends AuditedLog {

  @TempDir private Path home;
  private TestInstallation installation;

  @BeforeEach
  void writeInstallationFile() throws IOException {
    installation =
        TestInstallation.create(home, database)
            .set("kafka", "{bootstrapServers: '%s'}".formatted(STACK.kafka().bootstrapServers()));
  }

  /** This test runs first, because it audits the whole topic. */
  @Test
  @Order(1)
  void aRepeatedReplayKeepsTheIdentityAndTheAuditExpectsOneRow() throws Exception {
    assertThat(rejects("replay 1/0").exitCode()).isZero();
    run("TRUNCATE TABLE reject_decisions"); // as if the command was killed after Kafka's ack
    assertThat(rejects("replay --all").out()).contains("1 replayed, 1 not replayed");
    assertThat(rejects("drop --all").out()).contains("1 dropped");
    // the job reads the log again
    run(
        "INSERT INTO rejected_events SELECT * REPLACE (generateUUIDv7() AS ingest_block) FROM rejected_events");
    assertThat(rejects("list").out()).contains("no open rejects");

    var duplicates = records("odd");
    assertThat(duplicates)
        .hasSize(3)
        .extracting(ConsumerRecord::headers)
        .containsOnly(duplicates.get(0).headers());
    var sent = duplicates.get(1);
    commit(sent.partition() == 0 ? 7 : 5, sent.partition() == 0 ? 2 : 4);
    assertThat(audit(TIMEOUT).failedFields()).containsExactly("lost");
    run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, content_hash,
          kafka_partition, kafka_offset, payload, ingest_block)
        VALUES ('acme', 'github', 'pull_request', 'odd', '%s', %d, %d, '{}', generateUUIDv7())
        """
            .formatted(ContentHash.of(sent.value()), sent.partition(), sent.offset()));
    assertThat(audit(TIMEOUT).passed()).isTrue();
  }

  @Test
  void replaysFromKafkaOrTheTableOrReportsWhyNot() throws Exception {
    run("DELETE FROM normalized_events WHERE event_id = 'big'");
    reject(0, "unreadable_payload", "of-an-older-topic", opened());
    reject(1, "unreadable_payload", "b", opened());
    reject(2, "window_expired", "c", opened());
    reject(3, "identity_conflict", "a", "{}".getBytes(UTF_8));
    reject(4, "unreadable_payload", "big", bigBody());
    reject(90, "unreadable_payload", "gone", bigBody());
    reject(91, "unreadable_payload", "bad", "{\"pull_request\": 1}".getBytes(UTF_8));
    reject(92, "invalid_header", "form", "payload=%7B%7D".getBytes(UTF_8));

    CommandRun replay = rejects("replay --org acme");

    assertThat(replay.exitCode()).as(replay.err()).isOne();
    assertThat(replay.out())
        .contains(
            "0/1 already has a row",
            "0/2 not replayed: it has a row",
            "0/3 not replayed: another body",
            "0/4 sent acme:github:big",
            "0/90 not replayed: Kafka no longer has",
            "0/91 not replayed: this version cannot read it",
            "0/92 sent acme:github:form");
    var old = records("of-an-older-topic").get(0);
    assertThat(old.value()).isEqualTo(opened());
    assertThat(
            Long.parseLong(
                new String(old.headers().lastHeader("hookline-received-at").value(), UTF_8)))
        .isEqualTo(Instant.parse("2024-05-01T12:00:00Z").toEpochMilli());
    assertThat(rejects("list --json").json().findValuesAsText("id"))
        .containsExactly("1/1", "0/2", "0/3", "0/90", "0/91");
    assertThat(rejects("show 0/4").out()).contains("replayed", "{\"x\": \"xxx");
  }

  /** No real job runs here, so the test inserts the rows that the job would write. */
  @Test
  void aRejectThatTheJobRejectsAgainStaysOpen() throws Exception {
    reject(93, "column_limit", "wide", opened());
    reject(94, "column_limit", "fits", opened());
    assertThat(rejects("replay 0/93").out()).contains("0/93 not replayed: only the job can tell");

    try (StubServer flink = new StubServer()) {
      flink.stub(
          "/jobs/overview",
          """
          {"jobs": [{"state": "RUNNING", "tasks": {"total": 1, "running": 1}}]}""");
      installation.set("flink", flink.base());
      var replay = CompletableFuture.supplyAsync(() -> rejects("replay 0/93 0/94"));
      await().atMost(TIMEOUT).pollInSameThread().until(() -> !records("fits").isEmpty());
      var sent = records("wide").get(0);
      run(
          """
          INSERT INTO rejected_events
          SELECT * REPLACE (%d AS kafka_partition, %d AS kafka_offset, 'too wide' AS detail, generateUUIDv7() AS ingest_block)
          FROM rejected_events WHERE event_id = 'wide'"""
              .formatted(sent.partition(), sent.offset()));
      run(
          """
          INSERT INTO normalized_events (org, source, event_id, content_hash, ingest_block)
          VALUES ('acme', 'github', 'fits', '%s', generateUUIDv7())"""
              .formatted(ContentHash.of(opened())));

      assertThat(replay.get().exitCode()).isOne();
      assertThat(replay.get().out())
          .contains(
              "0/93 not replayed: the job rejected it again with column_limit (too wide)",
              "0/94 sent");
    }
    assertThat(rejects("list --json --reason column_limit").json().findValuesAsText("id"))
        .containsExactly("0/93");
    assertThat(rejects("show 0/94").out()).contains("replayed");
  }

  @Test
  void aRejectWhosePayloadHasExpiredIsNeitherReplayedNorShown() {
    run(
        "ALTER TABLE rejected_events UPDATE payload_expired = 1 WHERE true SETTINGS mutations_sync = 2");
    assertThat(rejects("replay 1/0").out())
        .contains("not replayed", "payloadRetention has deleted");
    assertThat(rejects("show 1/0").out()).contains("no body", "payloadRetention");
  }

  @Test
  void aRejectThatIsTooLargeForKafkaStaysOpen() throws IOException {
    run("DELETE FROM normalized_events WHERE event_id = 'big'");
    reject(4, "unreadable_payload", "big", bigBody());
    installation.set(
        "kafka",
        "{maxRecordSize: 1MiB, bootstrapServers: '%s'}"
            .formatted(STACK.kafka().bootstrapServers()));
    assertThat(rejects("replay 0/4").out()).contains("0/4 not replayed", "kafka.maxRecordSize");
  }

  @Test
  void aCustomEventIsNotReplayedWithoutItsTime() {
    reject(95, "invalid_header", "paid", "{}".getBytes(UTF_8));
    run(
        "ALTER TABLE rejected_events UPDATE source = 'custom-stripe' WHERE event_id = 'paid' SETTINGS mutations_sync = 2");

    assertThat(rejects("replay 0/95").out()).contains("0/95 not replayed", "redeliver");
  }

  @Test
  void aConflictGetsTheIdOfTheCorrectedDescriptionUnlessItIsARetry() throws Exception {
    List<String> bodies = List.of("{\"id\":501}", "{\"id\":502}", "{\"id\":501,\"attempt\":2}");
    run(
        "INSERT INTO normalized_events (org, source, event_id, payload) VALUES ('shop', 'custom-woo', 'aa11', '%s')"
            .formatted(bodies.get(0)));
    for (String body : bodies.subList(1, 3)) {
      sendReject("shop", "aa11", "identity_conflict", body);
    }

    describe("shop", "id: header:Delivery");
    assertThat(rejects("replay --org shop").out()).contains("correct 'id'", "0 replayed, 2 not");
    describe("shop", "id: [header:Delivery, id]");
    assertThat(rejects("replay --org shop").out())
        .contains(
            "sent shop:custom-woo:aa11:502",
            "same id as the body that counts",
            "1 replayed, 1 not");
  }

  @Test
  void aReplayStoresNothingThatHasBeenRedactedSinceTheReject() throws Exception {
    run(
        "INSERT INTO normalized_events (org, source, event_id, payload) VALUES ('mail', 'custom-woo', 'old', '{\"id\":1}')");
    sendReject("mail", "old", "identity_conflict", "{\"id\":2,\"email\":\"ada\"}");
    sendReject("mail", "3", "invalid_header", "{\"id\":3,\"email\":\"ada\"}");
    sendReject("mail", "old", "identity_conflict", "{\"id\":4,\"data\":[{\"email\":\"ada\"}]}");
    sendReject("mail", "ada", "invalid_header", "{\"id\":5,\"email\":\"ada\"}");
    describe("mail", "each: events, id: id, redact: email");

    assertThat(rejects("replay --org mail").out())
        .contains("may be a whole batch", "may be a redacted value", "2 replayed, 2 not");

    for (String id : List.of("2", "3")) {
      var sent = recordsOf("mail:custom-woo:" + id);
      assertThat(sent.get(sent.size() - 1).value())
          .asString(UTF_8)
          .isEqualTo("{\"id\":%s,\"email\":null}", id);
    }
  }

  @Test
  void aReplayHashesAValueExactlyOnce() throws Exception {
    HashKeyStore keys = new HashKeyStore(Optional.of(home.resolve("connections")), Map.of());
    installation.set("connectionStore", "connections");
    describe("crm", "each: events, id: id, hash: [to]");
    sendReject("crm", "1", "invalid_header", "{\"id\":1,\"to\":\"ada\"}");
    assertThat(rejects("replay --org crm").out()).contains("hash key is missing", "0 replayed");
    keys.generateOnce();
    HashKey key = keys.read();
    String hashed = "{\"id\":%d,\"to\":\"" + key.hash("ada") + "\"}";

    assertThat(rejects("replay --org crm").out()).contains("1 replayed");

    var replayed = recordsOf("crm:custom-woo:1").get(1);
    assertThat(replayed.value()).asString(UTF_8).isEqualTo(hashed, 1);
    String hookId = new String(replayed.headers().lastHeader(Headers.HOOK_ID).value(), UTF_8);
    for (int id : List.of(2, 3)) {
      sendReject(
          new EventIdentity("crm", "custom-woo", "" + id),
          id == 2 ? hookId : "redact-00000000-hash-00000000-" + key.id(),
          "invalid_header",
          String.format(hashed, id));
    }
    assertThat(rejects("replay --org crm").out()).contains("another 'hash' list", "1 replayed");
    assertThat(recordsOf("crm:custom-woo:2").get(1).value()).asString(UTF_8).isEqualTo(hashed, 2);
  }

  @Test
  void aReplayStoresNoValuesOfGitLabsVariables() throws Exception {
    String body = "{\"object_attributes\":{\"variables\":[{\"key\":\"A\",\"value\":%s}]}}";
    sendReject(new EventIdentity("ci", "gitlab", "1"), "invalid_header", body.formatted("\"ada\""));

    assertThat(rejects("replay --org ci").out()).contains("1 replayed");

    assertThat(recordsOf("ci:gitlab:1").get(1).value()).asString(UTF_8).isEqualTo(body, "null");
  }

  private void describe(String org, String keys) throws IOException {
    Files.writeString(
        home.resolve("gateway.yaml"),
        "organisations: {%s: {secrets: {custom-woo: [secret]}, sources: {custom-woo: {signature: 'header:S', %s}}}}"
            .formatted(org, keys));
    installation.set("gatewayConfig", "gateway.yaml");
  }

  private static void sendReject(String org, String id, String reason, String json)
      throws Exception {
    sendReject(new EventIdentity(org, "custom-woo", id), reason, json);
  }

  private static void sendReject(EventIdentity event, String reason, String json) throws Exception {
    sendReject(event, "", reason, json);
  }

  private static void sendReject(EventIdentity event, String hookId, String reason, String json)
      throws Exception {
    byte[] body = json.getBytes(UTF_8);
    WireRecord wire =
        RecordCodec.encode(
            new WebhookRecord(
                event,
                hookId,
                "delivery-" + event.eventId(),
                "event",
                ContentType.JSON,
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                ContentHash.of(body),
                body));
    var record = new ProducerRecord<>(Topics.WEBHOOK_EVENTS, wire.key(), wire.value());
    wire.headers().forEach(record.headers()::add);
    Map<String, Object> settings = Map.of("bootstrap.servers", STACK.kafka().bootstrapServers());
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      var sent = producer.send(record).get();
      run(
          """
          INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source, event_id, content_hash)
          VALUES ('webhook-events', %d, %d, '%s', '%s', '%s', '%s', '%s')"""
              .formatted(
                  sent.partition(),
                  sent.offset(),
                  reason,
                  event.org(),
                  event.source(),
                  event.eventId(),
                  ContentHash.of(body)));
    }
  }

  @Test
  void anInvalidSelectionChangesNothing() {
    assertThat(rejects("drop").err()).contains("give IDs");
    assertThat(rejects("drop 1/0 1/9").err()).contains("no reject 1/9");
    assertThat(rejects("drop --reason x'").err()).contains("--reason must be one of");
    assertThat(rejects("list --limit 1").err()).contains("only 1 of 2");
  }

  private static void reject(long offset, String reason, String id, byte[] body) {
    String payload = body.length > 1 << 20 ? "NULL" : "'" + new String(body, UTF_8) + "'";
    run(
        """
        INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source,
          event_id, event_type, received_at, content_hash, payload)
        VALUES ('webhook-events', 0, %d, '%s', 'acme', 'github', '%s', 'pull_request',
          '2024-05-01 12:00:00', '%s', %s)
        """
            .formatted(offset, reason, id, ContentHash.of(body), payload));
  }

  private CommandRun rejects(String arguments) {
    return installation.run(("rejects " + arguments).split(" "));
  }

  private List<ConsumerRecord<byte[], byte[]>> records(String id) {
    return recordsOf("acme:github:" + id);
  }

  /** The records of one identity, oldest first. */
  private List<ConsumerRecord<byte[], byte[]>> recordsOf(String identity) {
    List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
    try (WebhookLog log = new WebhookLog(installation.load().kafka())) {
      log.read(log.now(), all::add, progress -> {});
    }
    return all.stream()
        .filter(record -> record.key() != null)
        .filter(record -> new String(record.key(), UTF_8).equals(identity))
        .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
        .toList();
  }
}
