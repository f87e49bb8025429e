package dev.hookline.jobs.decode;

import static dev.hookline.jobs.TestEvent.LATENESS;
import static dev.hookline.jobs.TestEvent.TIME;
import static dev.hookline.jobs.TestEvent.event;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.Headers;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.MetricsEnvironment;
import dev.hookline.jobs.TestEvent;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.RejectRows;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.model.Tag;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.sink.clickhouse.RowValidator;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.streaming.api.operators.ProcessOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.apache.flink.util.OutputTag;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DecodeWebhookTest {

  private static final OutputTag<Reject> REJECTS =
      new OutputTag<>("rejects", TypeInformation.of(Reject.class));
  private static final String BROKEN = "{\"broken\":";

  private MetricsEnvironment metrics;
  private OneInputStreamOperatorTestHarness<KafkaRecord, EncodedEvent> harness;

  @BeforeEach
  void start() throws Exception {
    startWith(new WebhookNormalizer(LATENESS));
  }

  @AfterEach
  void stop() throws Exception {
    harness.close();
  }

  @Test
  void decodesARecordAndKeepsItsPartitionAndOffset() throws Exception {
    EncodedEvent event = decode(event("a").offset(7).kafkaRecord());
    assertThat(event.identity()).isEqualTo("acme:github:a");
    assertThat(event.receipt().kafkaPartition()).isEqualTo(1);
    assertThat(event.receipt().kafkaOffset()).isEqualTo(7);
    assertThat(metrics.counter(DecodeWebhook.DECODED_COUNTER)).isEqualTo(1);
  }

  @Test
  void anEventThatReachedKafkaAWeekAfterItsReceiptNeedsNoWindow() throws Exception {
    String opened =
        """
        {"action": "opened", "pull_request": {"created_at": "2026-03-05T10:30:00Z",
         "user": {"id": 7, "login": "ada", "type": "User"}}}""";
    KafkaRecord record = event("a").body(opened).kafkaRecord();
    long limit = record.timestamp() + Duration.ofDays(7).toMillis();

    assertThat(decode(new KafkaRecord("t", 0, 0, limit, record.wire())).contribution()).isNotNull();
    harness.getOutput().clear();
    assertThat(decode(new KafkaRecord("t", 0, 1, limit + 1, record.wire())).contribution())
        .isNull();
  }

  @Test
  void rejectsAnUndecodableRecordAndKeepsItsBytes() throws Exception {
    KafkaRecord kafkaRecord =
        new KafkaRecord(
            "webhook-events", 2, 9, 0, new WireRecord(null, Map.of(), new byte[] {0, 1}));
    Reject reject = reject(kafkaRecord);
    assertThat(reject.reason()).isEqualTo(RejectReason.MISSING_HEADER);
    assertThat(reject.origin()).isEqualTo("webhook-events/2/9");
    assertThat(reject.wire().value()).isEqualTo(kafkaRecord.wire().value());
    assertThat(reject.size()).isEqualTo(2);
    assertThat(reject.metadata().receivedAt()).isEqualTo(Instant.EPOCH);
    assertThat(metrics.counter(DecodeWebhook.REJECTED_COUNTER)).isEqualTo(1);
  }

  @Test
  void copiesTheHeadersIntoTheReject() throws Exception {
    TestEvent broken = event("a").body(BROKEN);
    Reject reject = reject(broken.kafkaRecord());
    assertThat(reject.reason()).isEqualTo(RejectReason.MALFORMED_BODY);
    assertThat(reject.metadata())
        .isEqualTo(
            new Reject.Metadata(
                "acme",
                "github",
                "pull_request",
                "a",
                "delivery",
                "hook",
                broken.receivedAt(),
                broken.normalized().receipt().contentHash()));
  }

  @Test
  void rejectsARecordWithoutAValue() throws Exception {
    KafkaRecord kafkaRecord = event("a").kafkaRecord();
    WireRecord noValue =
        new WireRecord(kafkaRecord.wire().key(), kafkaRecord.wire().headers(), null);
    Reject reject = reject(new KafkaRecord("webhook-events", 0, 0, 0, noValue));
    assertThat(reject.reason()).isEqualTo(RejectReason.MALFORMED_BODY);
    assertThat(reject.size()).isZero();
  }

  @Test
  void rejectsAReceivedAtOutsideTheStorableRange() throws Exception {
    for (Instant impossible :
        List.of(Instant.EPOCH, TIME.plusSeconds(5_000_000_000L), Instant.ofEpochMilli(-1))) {
      Reject reject = reject(event("a").received(impossible).kafkaRecord());
      assertThat(reject.reason()).isEqualTo(RejectReason.INVALID_HEADER);
      assertThat(reject.detail()).contains(Headers.RECEIVED_AT);
      assertThat(reject.metadata().receivedAt()).isEqualTo(Instant.EPOCH);
    }
  }

  @Test
  void truncatesAHugeHeaderInTheReject() throws Exception {
    KafkaRecord kafkaRecord = event("a").kafkaRecord();
    Map<String, byte[]> headers = new LinkedHashMap<>(kafkaRecord.wire().headers());
    headers.put(Headers.EVENT_TYPE, new byte[2_000_000]);
    WireRecord wire = new WireRecord(kafkaRecord.wire().key(), headers, kafkaRecord.wire().value());
    Reject reject = reject(new KafkaRecord("webhook-events", 0, 0, 0, wire));
    assertThat(reject.metadata().eventType()).hasSizeLessThan(400);
  }

  @Test
  void aNormalizerExceptionRejectsOnlyThatRecord() throws Exception {
    harness.close();
    startWith(
        (record, partition, offset) -> {
          if (record.identity().eventId().equals("a")) {
            throw new IllegalStateException("a bug");
          }
          return new WebhookNormalizer(LATENESS).normalize(record, partition, offset);
        });
    Reject reject = reject(event("a").kafkaRecord());
    assertThat(reject.reason()).isEqualTo(RejectReason.UNREADABLE_PAYLOAD);
    assertThat(reject.detail())
        .contains("the normalizer failed with java.")
        .doesNotContain("a bug");
    assertThat(decode(event("b").kafkaRecord())).isNotNull();
  }

  @Test
  void rejectsAnEventWithAnObjectThatDoesNotFitItsColumn() throws Exception {
    Origin origin = new Origin("acme", "github", "a", 1);
    Reject reject = rejectOf("closed", new Tag(origin, 5, "v1", "a1", Instant.MAX));
    assertThat(reject.reason()).isEqualTo(RejectReason.COLUMN_LIMIT);
    assertThat(reject.detail())
        .startsWith("table tags: column '")
        .endsWith("out of range 1900-01-01T00:00:00Z to 2300-01-01T00:00:00Z (exclusive)");
    assertThat(rejectOf("closed", new Repository(origin, -1, "a", "main")).detail())
        .startsWith("table repositories: column 'repo_id' UInt64 cannot hold -1");
  }

  @Test
  void rejectsAnEventWhoseRowIsTooLarge() throws Exception {
    Reject reject = rejectOf("x".repeat(100_000));
    assertThat(reject.reason()).isEqualTo(RejectReason.COLUMN_LIMIT);
    assertThat(reject.detail()).startsWith("table normalized_events: the row has 100");
  }

  @Test
  void omitsARecordThatIsTooLargeForADeadLetter() throws Exception {
    byte[] huge = new byte[Topics.MAX_RECORD_BYTES];
    for (WireRecord wire :
        List.of(
            new WireRecord(huge, Map.of(), null),
            new WireRecord(null, Map.of(Headers.ORG, huge), null),
            new WireRecord(null, Map.of(), huge))) {
      Reject reject = reject(new KafkaRecord("webhook-events", 0, 0, 0, wire));
      assertThat(reject.wire().key()).isNull();
      assertThat(reject.wire().headers()).isEmpty();
      assertThat(reject.wire().value()).isEmpty();
    }
  }

  @Test
  void theLargestRejectFitsItsTable() throws Exception {
    byte[] notUtf8 = new byte[Topics.MAX_BODY_BYTES];
    Arrays.fill(notUtf8, (byte) 0xFF);
    Map<String, byte[]> headers = new LinkedHashMap<>(event("a").kafkaRecord().wire().headers());
    byte[] text = Arrays.copyOf(notUtf8, 100_000);
    headers.replaceAll((name, value) -> text);
    Reject reject =
        reject(new KafkaRecord("webhook-events", 0, 0, 0, new WireRecord(text, headers, notUtf8)));
    RowValidator.of(RejectRows.SCHEMA, RejectRows::write, RejectRows.MAX_BLOCK_BYTES)
        .validate(reject);
    assertThat(reject.wire().value().length).isEqualTo(notUtf8.length);
  }

  /** Returns the reject for an event of a provider that applies no limits. */
  private Reject rejectOf(String action, ModelObject... objects) throws Exception {
    NormalizedEvent valid = event("a").normalized();
    NormalizedEvent event =
        new NormalizedEvent(
            valid.identity(),
            valid.receipt(),
            new NormalizedEvent.Subject(action, 5, "", valid.subject().actor(), ""),
            valid.time(),
            valid.credit(),
            valid.payload(),
            valid.importKeys(),
            List.of(objects));
    harness.close();
    startWith((record, partition, offset) -> new NormalizeResult.Normalized(event));
    return reject(event("a").kafkaRecord());
  }

  private void startWith(Normalizer normalizer) throws Exception {
    metrics = new MetricsEnvironment();
    harness =
        new OneInputStreamOperatorTestHarness<>(
            new ProcessOperator<>(
                new DecodeWebhook(normalizer, /* hourlyActivity= */ true, REJECTS)),
            metrics.environment());
    harness.open();
  }

  private EncodedEvent decode(KafkaRecord kafkaRecord) throws Exception {
    harness.processElement(new StreamRecord<>(kafkaRecord));
    return harness.extractOutputValues().get(0);
  }

  private Reject reject(KafkaRecord kafkaRecord) throws Exception {
    harness.processElement(new StreamRecord<>(kafkaRecord));
    assertThat(harness.extractOutputValues()).isEmpty();
    Reject last = null;
    for (StreamRecord<Reject> record : harness.getSideOutput(REJECTS)) {
      last = record.getValue();
    }
    return last;
  }
}
