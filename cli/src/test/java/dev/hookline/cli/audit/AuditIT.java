package dev.hookline.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.clickhouse.client.api.Client;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.deployment.Target;
import dev.hookline.cli.deployment.Targets;
import dev.hookline.cli.deployment.WebhookLog;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.contract.WireRecord;
import dev.hookline.contract.settings.KafkaAccess;
import dev.hookline.contract.settings.Secret;
import dev.hookline.devstack.Part;
import dev.hookline.devstack.clickhouse.EmbeddedClickHouse;
import dev.hookline.devstack.junit.DevStackExtension;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The audit on a real log and real tables; SQL and a small server stand in for the job. Partition 0
 * holds the openings a, b and c, a duplicate of a and a body of 5 MiB, more than one fetch;
 * partition 1 a reject and a record that is none. Each planted fault must turn the audit red and
 * name its field.
 */
class AuditIT {
  @RegisterExtension
  static final DevStackExtension STACK = DevStackExtension.with(Part.CLICKHOUSE, Part.KAFKA);

  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** A question that has no answer within 10 s leaves an audit undecided. */
  private static final int MOST_AUDITS = 3;

  private static final String DATABASE = "audited";
  private static final String FIRST_BLOCK = "018f0000-0000-7000-8000-000000000001";
  private static final String OTHER_BLOCK = "018f0000-0000-7000-8000-000000000002";
  private static final String OTHER_CONTENT =
      "lower(hex(SHA256('x'))) AS content_hash, generateUUIDv7() AS ingest_block";
  private static final int BIG = 5 * 1024 * 1024;

  private static FakeFlink flink;
  private static Client clickHouse;
  private static Admin admin;
  private static Instant afterB;

  @BeforeAll
  static void fillTheLog() throws Exception {
    EmbeddedClickHouse server = STACK.clickHouse();
    URI url = URI.create(server.httpUrl());
    MigrationSettings settings =
        MigrationSettings.of(url, server.user(), server.password(), server.analystPassword());
    Migrator.withoutObjects(settings.withDatabase(DATABASE)).migrate();
    clickHouse =
        new Client.Builder()
            .addEndpoint(server.httpUrl())
            .setUsername(EmbeddedClickHouse.WRITER)
            .setPassword(server.writerPassword())
            .setDefaultDatabase(DATABASE)
            .setSocketTimeout(LIMIT.toMillis())
            .build();
    admin = Admin.create(Map.of("bootstrap.servers", STACK.kafka().bootstrapServers()));
    NewTopic topic =
        new NewTopic(Topics.WEBHOOK_EVENTS, 2, (short) 1)
            .configs(Map.of("max.message.bytes", Integer.toString(Topics.MAX_RECORD_BYTES)));
    await(admin.createTopics(List.of(topic)).all());
    afterB = Instant.now().minus(Duration.ofHours(1));
    produce();
    flink = new FakeFlink();
  }

  @AfterAll
  static void takeDown() throws Exception {
    flink.close();
    await(admin.deleteTopics(List.of(Topics.WEBHOOK_EVENTS)).all());
    admin.close(Duration.ofSeconds(10));
    run("DROP DATABASE " + DATABASE);
    clickHouse.close();
  }

  private static void produce() throws Exception {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", STACK.kafka().bootstrapServers());
    settings.put("max.request.size", Topics.MAX_RECORD_BYTES);
    settings.put("buffer.memory", 2L * Topics.MAX_RECORD_BYTES);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (String id : List.of("a", "b")) {
        var old = kafkaRecord(0, id, opened());
        await(
            producer.send(
                new ProducerRecord<>(
                    old.topic(),
                    0,
                    afterB.toEpochMilli() - 1,
                    old.key(),
                    old.value(),
                    old.headers())));
      }
      for (String id : List.of("c", "a")) {
        await(producer.send(kafkaRecord(0, id, opened())));
      }
      await(producer.send(kafkaRecord(0, "big", bigBody())));
      await(producer.send(kafkaRecord(1, "odd", "{}".getBytes(UTF_8))));
      await(producer.send(new ProducerRecord<>(Topics.WEBHOOK_EVENTS, 1, null, new byte[] {1})));
    }
  }

  private static ProducerRecord<byte[], byte[]> kafkaRecord(int partition, String id, byte[] body) {
    WireRecord wire =
        RecordCodec.encode(
            new WebhookRecord(
                new EventIdentity("acme", "github", id),
                "1",
                id,
                "pull_request",
                ContentType.JSON,
                Instant.parse("2024-05-01T12:00:00Z"),
                ContentHash.of(body),
                body));
    var record = new ProducerRecord<>(Topics.WEBHOOK_EVENTS, partition, wire.key(), wire.value());
    wire.headers().forEach((name, value) -> record.headers().add(name, value));
    return record;
  }

  private static byte[] opened() {
    return """
        {"action": "opened", "pull_request": {"created_at": "2024-05-01T10:20:00Z",
         "user": {"id": 7, "login": "abbott", "type": "User"}}}"""
        .getBytes(UTF_8);
  }

  private static byte[] bigBody() {
    return ("{\"x\": \"" + "x".repeat(BIG) + "\"}").getBytes(UTF_8);
  }

  /** What the job would have made of the log: a came late, b and c are in a window. */
  @BeforeEach
  void writeRightRows() throws Exception {
    tables("engine = 'ReplacingMergeTree'").forEach(table -> run("TRUNCATE TABLE " + table));
    run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time,"
            + " received_at, late, content_hash, kafka_partition, kafka_offset, person_id,"
            + " contributions, payload, payload_size, ingest_block, version) VALUES "
            + String.join(", ", event("a", 0, 1), event("b", 1, 0), event("c", 2, 0)));
    run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, content_hash,"
            + " kafka_partition, kafka_offset, payload, payload_size, ingest_block) VALUES ('acme', 'github',"
            + " 'pull_request', 'big', '%s', 0, 4, NULL, 20971530, generateUUIDv7())"
                .formatted(ContentHash.of(bigBody())));
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, pr_opened, version)"
            + " VALUES ('acme', 'github', '7', '2024-05-01 10:00:00', 2, 2)");
    run(
        "INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source,"
            + " event_id) VALUES ('webhook-events', 1, 0, 'unreadable_payload', 'acme', 'github',"
            + " 'odd'), ('webhook-events', 1, 1, 'missing_header', '', '', '')");
    commit(5, 2);
  }

  private static String event(String id, long offset, int late) {
    return "('acme', 'github', 'pull_request', '%s', '2024-05-01 10:20:00', '2024-05-01 10:20:00', '2024-05-01 12:00:00', %d, '%s', 0, %d, '7', {'pr_opened': 1}, '%s', 90, '%s', 1)"
        .formatted(
            id, late, ContentHash.of(opened()), offset, new String(opened(), UTF_8), FIRST_BLOCK);
  }

  @Test
  void rightRowsAreGood() throws Exception {
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.examples()).isEmpty();
    assertThat(report.good()).isTrue();
    assertThat(report.toJson().toString().replaceAll("(object_rows.:)\\d+", "$1N"))
        .isEqualTo(
            "{'settled':true,'from_offsets':{'0':0,'1':0},'to_offsets':{'0':5,'1':2},'accepted':6,'rejected':2,'late':1,'rows':4,'lost':0,'invented':0,'duplicates':0,'payload_mismatch':0,'physical_duplicates':0,'expired':0,'aggregate_cells':1,'unverified_cells':0,'aggregate_difference':0,'view_cells':2,'view_difference':0,'object_rows':N,'object_difference':0,'unreadable_payloads':0,'after_replay':false,'examples':[]}"
                .replace('\'', '"'));
  }

  @Test
  void aDeletedRowIsLostAndItsCellDiffers() throws Exception {
    run("DELETE FROM normalized_events WHERE event_id = 'b'");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.settled()).as("a row that is gone is not waited for").isTrue();
    assertThat(report.wrongFields())
        .containsExactly("lost", "aggregate_difference", "view_difference");
    assertThat(report.examples().get(0).detail()).contains("partition 0, offset 1");
  }

  @Test
  void aDoubleWithAnotherContentIsAMismatchWhicheverOfTheTwoReadersSee() throws Exception {
    writeAgain("'b'", OTHER_CONTENT + ", 0 AS version");
    AuditReport hidden = audit(Duration.ofSeconds(60));
    assertThat(hidden.wrongFields())
        .containsExactly("payload_mismatch", "physical_duplicates", "view_difference");
    assertThat(hidden.findings().physicalDuplicates()).isEqualTo(1);

    writeAgain("'c'", OTHER_CONTENT + ", payload_time + 1 AS payload_time");
    assertThat(audit(Duration.ofSeconds(60)).wrongFields())
        .containsExactly(
            "duplicates",
            "payload_mismatch",
            "physical_duplicates",
            "aggregate_difference",
            "view_difference");
  }

  @Test
  void aChangedPayloadIsAMismatchAlsoWhereNothingIsCountedFromIt() throws Exception {
    writeAgain("'b'", "concat(payload, ' ') AS payload, generateUUIDv7() AS ingest_block");
    assertThat(audit(Duration.ofSeconds(60)).wrongFields())
        .containsExactly("payload_mismatch", "physical_duplicates", "view_difference");
  }

  @Test
  void rowsThatWereReadAgainArePhysicalCopiesAndTheViewExceeds() throws Exception {
    writeAgain("'b', 'c'", "toUUID('" + OTHER_BLOCK + "') AS ingest_block");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.wrongFields()).containsExactly("physical_duplicates", "view_difference");
    assertThat(report.findings().physicalDuplicates()).isEqualTo(2);
    assertThat(report.examples())
        .containsExactly(
            readAgain(1),
            readAgain(2),
            new AuditReport.Example(
                "view_difference",
                "2024-05-01T10:00Z acme github pull_request: the rows say 3 events of 90 bytes on"
                    + " average, the view says 5 of 90"));
  }

  private static AuditReport.Example readAgain(long offset) {
    return new AuditReport.Example(
        "physical_duplicates",
        "the event at partition 0, offset %d is stored 2 times, in 2 blocks: its record was read again"
            .formatted(offset));
  }

  @Test
  void aBlockThatWasTakenTwiceIsSeenInTheRowsAndTheViewIsExact() throws Exception {
    run(
        "INSERT INTO normalized_events SELECT * FROM v_events WHERE ingest_block = '%s' SETTINGS insert_deduplicate = 0"
            .formatted(FIRST_BLOCK));
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.wrongFields()).containsExactly("physical_duplicates");
    assertThat(report.findings().physicalDuplicates()).isEqualTo(3);
    assertThat(report.examples().get(0).detail()).contains("in one block: it was accepted again");
  }

  @Test
  void aViewThatMissesABlockIsRedAfterAReplayToo() throws Exception {
    run("TRUNCATE TABLE events_by_hour");
    AuditReport report = audit(Optional.empty(), Duration.ofSeconds(60), true);
    assertThat(report.wrongFields()).containsExactly("view_difference");
  }

  @Test
  void aTableOfObjectsThatIsYoungerThanTheEventsDiffers() throws Exception {
    run("CREATE TABLE things (id String, v UInt8) ENGINE = ReplacingMergeTree(v) ORDER BY id");
    run(
        "CREATE MATERIALIZED VIEW fill_things TO things AS SELECT event_id AS id, 1 AS v FROM"
            + " normalized_events");
    try {
      AuditReport report = audit(Duration.ofSeconds(60));
      assertThat(report.wrongFields()).containsExactly("object_difference");
      assertThat(report.examples().get(0).detail()).contains("4 (run 'hookline refill things')");
      run("INSERT INTO things VALUES ('big', 2), ('older', 1)");
      assertThat(audit(Optional.of(afterB), LIMIT, false).objects().differing())
          .as("c lacks its row; older events may explain the others")
          .isOne();
    } finally {
      run("DROP VIEW fill_things");
      run("DROP TABLE things");
    }
  }

  @Test
  void aChangedHourIsADifferentCell() throws Exception {
    run(
        "INSERT INTO employee_metrics_hourly SELECT * REPLACE (pr_opened + 1 AS pr_opened, version"
            + " + 1 AS version) FROM v_employee_windows");
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.wrongFields()).containsExactly("aggregate_difference");
    assertThat(report.examples().get(0).detail())
        .isEqualTo(
            "2024-05-01T10:00Z acme github 7 pr_opened: the payloads say 3, the view says 4");
  }

  @Test
  void rowsOfEventsThatNobodySentAreInvented() throws Exception {
    String copy =
        "INSERT INTO normalized_events SELECT * REPLACE (%s, generateUUIDv7() AS ingest_block,"
            + " mapFilter((k, v) -> 0, contributions) AS contributions, '' AS payload) FROM (SELECT * FROM v_events WHERE event_id = 'b')";
    run(copy.formatted("'x' AS event_id"));
    run(copy.formatted("'y' AS event_id, 4711 AS kafka_offset"));
    AuditReport report = audit(Duration.ofSeconds(60));
    assertThat(report.wrongFields()).containsExactly("invented");
    assertThat(report.findings().invented()).isEqualTo(2);
  }

  @Test
  void sinceComparesLaterRecordsAndTheWholeHoursThatTheyChanged() throws Exception {
    run(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, pr_opened, version) VALUES ('acme', 'github', '7', '2020-01-01 10:00:00', 9, 9)");
    AuditReport good = audit(Optional.of(afterB), LIMIT, false);
    assertThat(good.examples())
        .as("the copy of a has an older row; 2020 is not compared")
        .isEmpty();
    assertThat(good.cut().size()).isEqualTo(5);
    assertThat(good.aggregates().cells()).isOne();

    writeAgain("'a'", "3 AS kafka_offset, 0 AS version, generateUUIDv7() AS ingest_block");
    assertThat(audit(Optional.of(afterB), LIMIT, false).wrongFields())
        .contains("physical_duplicates");

    run("DELETE FROM normalized_events WHERE event_id = 'a'");
    assertThat(audit(Optional.of(afterB), LIMIT, false).wrongFields())
        .containsExactly("lost", "view_difference");
    run("DELETE FROM normalized_events WHERE event_id = 'b'");
    assertThat(audit(Optional.of(afterB), LIMIT, false).wrongFields())
        .contains("aggregate_difference");
  }

  @Test
  void anExpiredEventIsRed() throws Exception {
    run(
        "INSERT INTO rejected_events (topic, kafka_partition, kafka_offset, reason, org, source,"
            + " event_id) VALUES ('webhook-events', 0, 2, 'window_expired', 'acme', 'github', 'c')");
    assertThat(audit(Duration.ofSeconds(60)).wrongFields()).containsExactly("expired");
  }

  @Test
  void aJobThatIsBehindIsNotSettledAndSaysHowFarItIs() throws Exception {
    commit(4, 2);
    AuditReport report = audit(Duration.ofSeconds(2));
    assertThat(report.good()).isFalse();
    assertThat(report.settled()).isFalse();
    assertThat(report.wrongFields()).isEmpty();
    assertThat(report.examples().get(0))
        .isEqualTo(
            new AuditReport.Example(
                "settled", "the job's source has committed, by partition, {0=4 of 5}"));
  }

  @Test
  void aPartThatIsNotThereLeavesItUndecided() {
    Target target = Targets.of(Map.of("HOOKLINE_KAFKA", STACK.kafka().bootstrapServers()));
    assertThatThrownBy(
            () -> new Audit(target, Optional.empty(), Duration.ZERO, false, step -> {}).run())
        .isInstanceOfSatisfying(CliFailure.class, e -> assertThat(e.exitCode()).isEqualTo(2))
        .hasMessageContaining("ClickHouse at http://127.0.0.1:1");
  }

  /** Adds a copy of each of these events' rows, changed as {@code replaced} says. */
  private static void writeAgain(String ids, String replaced) {
    run(
        "INSERT INTO normalized_events SELECT * REPLACE (%s) FROM v_events WHERE event_id IN (%s)"
            .formatted(replaced, ids));
  }

  private static AuditReport audit(Duration bound) throws InterruptedException {
    return audit(Optional.empty(), bound, false);
  }

  private static AuditReport audit(Optional<Instant> since, Duration bound, boolean afterReplay)
      throws InterruptedException {
    URI address = flink.address();
    Target target =
        new Target(
            address,
            address,
            new Target.Kafka(STACK.kafka().bootstrapServers(), KafkaAccess.NONE),
            address,
            new Target.ClickHouse(
                URI.create(STACK.clickHouse().httpUrl()),
                DATABASE,
                new Secret(STACK.clickHouse().analystPassword()),
                Optional.empty(),
                EmbeddedClickHouse.WRITER,
                Optional.empty()),
            Optional.empty(),
            Optional.empty());
    for (int audits = 1; ; audits++) {
      try {
        return new Audit(target, since, bound, afterReplay, new ManualTime(), step -> {}).run();
      } catch (CliFailure e) {
        if (audits == MOST_AUDITS) {
          throw e;
        }
      }
    }
  }

  private static void commit(long first, long second) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> offsets =
        Map.of(
            new TopicPartition(Topics.WEBHOOK_EVENTS, 0), new OffsetAndMetadata(first),
            new TopicPartition(Topics.WEBHOOK_EVENTS, 1), new OffsetAndMetadata(second));
    await(admin.alterConsumerGroupOffsets(WebhookLog.JOB_GROUP, offsets).all());
  }

  private static Stream<String> tables(String where) {
    String sql = "SELECT name FROM system.tables WHERE database = currentDatabase() AND " + where;
    return clickHouse.queryAll(sql).stream().map(row -> row.getString("name"));
  }

  private static void await(Future<?> answer) throws Exception {
    answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static void run(String sql) {
    clickHouse.queryAll(sql);
  }
}
