package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Headers;
import dev.hookline.contract.Topics;
import dev.hookline.testsupport.junit.Thorough;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares hand-written records and rows in very small slices. Each test appends its records to
 * partition 0 of the base class's topic, and counts their offsets from its first one.
 */
class EventComparisonIT extends AuditedLog {
  private static final int SLICE = 3;

  private long first;
  private long end;
  private List<String> examples = List.of();

  @BeforeEach
  void startWithoutRows() {
    database.clear();
    try (WebhookLog log = openLog()) {
      first = log.now().ends().get(0);
      end = first;
    }
  }

  @Test
  void aDroppedDuplicateCountsOnceWhereverItsRowIs() throws Exception {
    send("a", "a", "b", "c", "d", "e", "a", "older", "older", "f", "older");
    store("a@0", "b@2", "c@3", "d@4", "e@5", "older@-3", "f@9", "unrelated@-2");

    assertThat(compare()).isEqualTo(new EventFindings(7, 0, 0, 6, 0, 0, 0, 0, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void aDeliveryNeedsOneRowUnderItsOwnIdOrTheSharedOne(int pairs) throws Exception {
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    for (int n = 0; n < pairs; n++) {
      records.add(shopRecord("shared:retried" + n, "old" + n));
      records.add(shopRecord("overtaken" + n, ""));
    }
    records.add(shopRecord("shared:lost", "other"));
    append(records);
    run(
        """
        INSERT INTO normalized_events (org, source, event_id, delivery_id, kafka_offset)
        SELECT 'acme', 'custom-shop', ids.1, ids.2, -3 FROM numbers(%d)
        ARRAY JOIN [('old' || toString(number), ''), ('shared:' || toString(number), 'overtaken' || toString(number))] AS ids"""
            .formatted(pairs));

    assertThat(compare(AuditScope.Kind.NEW, 1_000).lost()).isOne();
  }

  private static ProducerRecord<byte[], byte[]> shopRecord(String eventId, String deliveryId) {
    return kafkaRecord(
        0, new EventIdentity("acme", "custom-shop", eventId), deliveryId, "{}".getBytes(UTF_8));
  }

  @Test
  void aLossAndADuplicateInOneSliceDoNotCancelOut() throws Exception {
    send("a", "b");
    store("a@0");
    store("a@0");

    assertThat(compare()).isEqualTo(new EventFindings(2, 0, 0, 1, 1, 0, 0, 0, 1, 0));
  }

  @ParameterizedTest
  @EnumSource(AuditScope.Kind.class)
  @Thorough(except = 1)
  void anIdentityWithRowsInTwoDistantSlicesIsFound(AuditScope.Kind kind) throws Exception {
    send("a", "b", "c", "d", "e", "f", "g", "h", "a");
    store("a@0", "b@1", "c@2", "d@3", "e@4", "f@5", "g@6", "h@7");
    store("a@8");
    assertThat(compare(kind)).isEqualTo(new EventFindings(8, 0, 0, 8, 0, 0, 0, 0, 1, 0));

    writeAgain("'h'", "payload_time + 1 AS payload_time");
    assertThat(compare(kind)).isEqualTo(new EventFindings(8, 0, 0, 9, 0, 0, 1, 0, 2, 0));
  }

  @Test
  void aLostEventCountsOnceHoweverOftenItWasSent() throws Exception {
    send("a", "b", "c", "d", "e", "f", "g", "a");

    assertThat(compare().lost()).isEqualTo(7);
    assertThat(examples)
        .hasSize(EventComparison.EXAMPLES_PER_FIELD)
        .startsWith("the event at partition 0, offset " + first);
  }

  @Test
  void manyRedeliveriesAreExplainedAndALossAmongThemIsFound() throws Exception {
    String[] ids = IntStream.range(0, 100).mapToObj(n -> "e" + n).toArray(String[]::new);
    send(ids);
    store(IntStream.range(1, 50).mapToObj(n -> ids[n] + "@-5").toArray(String[]::new));
    store(IntStream.range(50, 100).mapToObj(n -> ids[n] + "@-9000000").toArray(String[]::new));

    assertThat(compare(AuditScope.Kind.NEW, 1_000))
        .isEqualTo(new EventFindings(100, 0, 0, 0, 1, 0, 0, 0, 0, 0));
  }

  @Test
  @Thorough
  void afterALargeLossOnlyAManualAuditStillLooksForTheRowsOfRedeliveries() throws Exception {
    int lost = EventComparison.MAX_SOUGHT;
    send(IntStream.range(0, lost).mapToObj(n -> "e" + n).toArray(String[]::new));
    send("older");
    store("older@-3");

    assertThat(compare(AuditScope.Kind.FULL, lost).lost()).isEqualTo(lost);
    assertThat(compare(AuditScope.Kind.NEW, lost).lost()).isEqualTo(lost + 1);
  }

  @Test
  void recordsThatExpireDuringAManualAuditAreLeftOut() throws Exception {
    send("a", "b");
    store("a@0", "b@1");
    TopicPartition partition = new TopicPartition(Topics.WEBHOOK_EVENTS, 0);
    await(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(first + 1))).all());

    assertThat(compare()).isEqualTo(new EventFindings(1, 0, 0, 1, 0, 0, 0, 0, 0, 0));
    assertThatThrownBy(() -> compare(AuditScope.Kind.NEW)).hasMessageContaining("retention");
  }

  @Test
  void theLongestIdsAreLookedUp() throws Exception {
    send(IntStream.range(10, 50).mapToObj(n -> "'".repeat(253) + n).toArray(String[]::new));

    assertThat(compare(AuditScope.Kind.NEW, 1_000).lost()).isEqualTo(40);
  }

  @Test
  void aRowAtAnotherEventsOffsetOrBeyondTheLogIsInvented() throws Exception {
    send("a", "b");
    store("a@0", "b@1", "x@1", "y@2");
    writeAgain("'b'", "'z' AS event_id, 7 AS kafka_partition");

    assertThat(compare()).isEqualTo(new EventFindings(2, 0, 0, 3, 0, 3, 0, 0, 0, 0));
  }

  @Test
  void anotherContentHashIsAMismatch() throws Exception {
    send("a");
    store("a@0");
    run(
        "ALTER TABLE normalized_events UPDATE content_hash = concat(left(content_hash, 63), 'x') WHERE true SETTINGS mutations_sync = 2");

    assertThat(compare().payloadMismatch()).isOne();
  }

  @Test
  void aLargePayloadIsComparedUnlessAnEarlierReleaseDidNotStoreIt() throws Exception {
    byte[] body = "x".repeat((1 << 20) + 1).getBytes(UTF_8);
    append(List.of(kafkaRecord(0, "large", body)));
    String insert =
        """
        INSERT INTO normalized_events (org, source, event_id, kafka_offset, content_hash, payload_size, payload, received_at)
        SELECT 'acme', 'github', 'large', %d, '%s', 1048577, %s""";
    String start = "repeat(repeat('x', 1024), 1024)";
    Map.of(
            "NULL, yesterday()",
            0L,
            "NULL, today() + 2",
            1L,
            start + " || 'x', now()",
            0L,
            start + " || 'y', yesterday()",
            1L)
        .forEach(
            (payload, mismatches) -> {
              run("TRUNCATE TABLE normalized_events");
              run(insert.formatted(first, ContentHash.of(body), payload));
              assertThat(compare().payloadMismatch()).as(payload).isEqualTo(mismatches);
            });
  }

  @Test
  void aFormIsStoredAsItsJsonAndInvalidUtf8AsAReplacement() throws Exception {
    byte[] form = "payload=%7B%7D".getBytes(UTF_8);
    byte[] latin = {'{', '"', (byte) 0xE9, '"', ':', '1', '}'};
    var formRecord = kafkaRecord(0, "form", form);
    formRecord.headers().remove(Headers.CONTENT_TYPE);
    formRecord.headers().add(Headers.CONTENT_TYPE, ContentType.FORM.wireName().getBytes(UTF_8));
    append(List.of(formRecord, kafkaRecord(0, "latin", latin)));
    String insert =
        "INSERT INTO normalized_events (org, source, event_id, kafka_offset, content_hash, payload) VALUES ('acme', 'github', '%s', %d, '%s', '%s')";
    run(insert.formatted("form", first, ContentHash.of(form), "{}"));
    run(insert.formatted("latin", first + 1, ContentHash.of(latin), new String(latin, UTF_8)));
    assertThat(compare().payloadMismatch()).isZero();

    run(insert.formatted("form", first, ContentHash.of(form), "payload=%7B%7D"));
    assertThat(compare().payloadMismatch()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "0, unreadable_payload, acme, a",
    "0, content_hash_mismatch, '', ''",
    "1, unreadable_payload, acme, of-an-earlier-topic",
    "1, identity_conflict, acme, a",
    "1, window_expired, acme, a"
  })
  void onlyARejectOfTheEventItselfExplainsAMissingRow(
      int lost, String reason, String org, String id) throws Exception {
    send("a");
    reject(0, reason, org, id);

    assertThat(compare().lost()).isEqualTo(lost);
  }

  @Test
  void aRejectedRedeliveryDoesNotHideALostRow() throws Exception {
    send("a", "a");
    reject(1, "unreadable_payload", "acme", "a");

    assertThat(compare()).isEqualTo(new EventFindings(1, 1, 0, 0, 1, 0, 0, 0, 0, 0));
  }

  @Test
  void anUnreadableRecordWithoutARejectIsLost() throws Exception {
    append(List.of(new ProducerRecord<>(Topics.WEBHOOK_EVENTS, 0, null, new byte[] {1})));

    assertThat(compare().lost()).isOne();
    assertThat(examples).containsExactly("the unreadable record at partition 0, offset " + first);
  }

  private EventFindings compare() {
    return compare(AuditScope.Kind.FULL);
  }

  private EventFindings compare(AuditScope.Kind kind) {
    return compare(kind, SLICE);
  }

  private EventFindings compare(AuditScope.Kind kind, int sliceRecords) {
    OffsetRanges offsets = new OffsetRanges(Map.of(0, new OffsetRanges.Range(first, end)));
    try (WebhookLog log = openLog()) {
      var comparison = new EventComparison(database.analyst(), log, new AuditScope(offsets, kind));
      EventFindings findings = comparison.run(sliceRecords, step -> {});
      examples = comparison.examples().stream().map(AuditReport.Example::detail).toList();
      return findings;
    }
  }

  private static WebhookLog openLog() {
    return new WebhookLog(connections(STACK.clickHouse().httpUrl()).kafka());
  }

  private void send(String... ids) throws Exception {
    append(Stream.of(ids).map(id -> kafkaRecord(0, id, "{}".getBytes(UTF_8))).toList());
  }

  private void append(List<ProducerRecord<byte[], byte[]>> records) throws Exception {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", STACK.kafka().bootstrapServers(), "max.request.size", 2 << 20);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (var sent : records.stream().map(producer::send).toList()) {
        await(sent);
      }
    }
    end += records.size();
  }

  /** Inserts one block of rows, each given as its id and offset, such as {@code a@0}. */
  private void store(String... rows) {
    StringJoiner values = new StringJoiner(", ");
    for (String row : rows) {
      String[] parts = row.split("@", -1);
      values.add(
          "('acme', 'github', '%s', %d, '%s', '{}')"
              .formatted(
                  parts[0],
                  first + Long.parseLong(parts[1]),
                  ContentHash.of("{}".getBytes(UTF_8))));
    }
    run(
        "INSERT INTO normalized_events (org, source, event_id, kafka_offset, content_hash, payload) SETTINGS deduplicate_insert = 'disable' VALUES "
            + values);
  }

  private void reject(long offset, String reason, String org, String id) {
    run(
        "INSERT INTO rejected_events (topic, kafka_offset, reason, org, source, event_id) VALUES ('webhook-events', %d, '%s', '%s', 'github', '%s')"
            .formatted(first + offset, reason, org, id));
  }
}
