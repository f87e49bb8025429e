package dev.hookline.jobs.dedup;

import static dev.hookline.jobs.TestEvent.TIME;
import static dev.hookline.jobs.TestEvent.event;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.MetricsEnvironment;
import dev.hookline.jobs.TestEvent;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.jobs.source.FakeTopicInspector;
import dev.hookline.jobs.source.TopicInspector.Present;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.WebhookNormalizer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.util.KeyedOneInputStreamOperatorTestHarness;
import org.apache.flink.util.OutputTag;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DropDuplicatesTest {

  private static final OutputTag<Reject> REJECTS =
      new OutputTag<>("rejects", TypeInformation.of(Reject.class));
  private static final DedupHorizon HORIZON =
      new DedupHorizon(Duration.ofDays(7), Duration.ofDays(15));
  private static final long DAY = Duration.ofDays(1).toMillis();

  private KeyedOneInputStreamOperatorTestHarness<String, EncodedEvent, EncodedEvent> harness;

  private MetricsEnvironment metrics;
  private Duration oldestRecordAge = Duration.ZERO;

  @BeforeEach
  void start() throws Exception {
    harness = newHarness();
    harness.open();
    harness.setStateTtlProcessingTime(0);
  }

  @AfterEach
  void stop() throws Exception {
    harness.close();
  }

  @Test
  void emitsTheFirstDeliveryInTopicOrderAndDropsDuplicates() throws Exception {
    TestEvent first = event("a").received(TIME.plusSeconds(9));
    send(first, first.received(TIME).offset(1), event("b").offset(2), first.offset(3));
    assertThat(harness.extractOutputValues())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(first.encoded(), event("b").offset(2).encoded());
    assertThat(rejects()).isEmpty();
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(2);
  }

  @Test
  void aDifferentBodyFromTheSameHookIsAConflictAndTheFirstWins() throws Exception {
    TestEvent first = event("a");
    TestEvent other = event("a").body("{\"other\":1}").offset(7);
    send(first, other, first.offset(8));
    assertThat(harness.extractOutputValues())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(first.encoded());
    assertThat(counter(DropDuplicates.CONFLICT_COUNTER)).isEqualTo(1);
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(1);
    Reject reject = rejects().get(0);
    assertThat(reject.reason()).isEqualTo(RejectReason.IDENTITY_CONFLICT);
    assertThat(reject.origin()).isEqualTo("webhook-events/1/7");
    assertThat(reject.wire().value()).isEqualTo(other.kafkaRecord().wire().value());
    assertThat(reject.wire().key()).isEqualTo(other.kafkaRecord().wire().key());
    assertThat(RecordCodec.decode(reject.wire()).<Boolean>match(d -> true, r -> false)).isTrue();
    assertThat(reject.detail()).contains(first.encoded().receipt().contentHash().substring(0, 16));
  }

  @Test
  void aDifferentBodyIsADuplicateIfTheRecordSaysThatRetriesDiffer() throws Exception {
    harness.processElement(new StreamRecord<>(customEvent("{\"attempt\":1}", true)));
    harness.processElement(new StreamRecord<>(customEvent("{\"attempt\":2}", true)));
    assertThat(rejects()).isEmpty();
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(1);

    harness.processElement(new StreamRecord<>(customEvent("{\"attempt\":3}", false)));
    assertThat(rejects())
        .extracting(Reject::reason)
        .containsExactly(RejectReason.IDENTITY_CONFLICT);
    assertThat(harness.extractOutputValues()).hasSize(1);
  }

  private static EncodedEvent customEvent(String json, boolean retriesDiffer) {
    byte[] body = json.getBytes(UTF_8);
    WebhookRecord record =
        new WebhookRecord(
            new EventIdentity("acme", "custom-billing", "a"),
            "",
            "a",
            "paid",
            ContentType.JSON,
            TIME,
            ContentHash.of(body),
            body,
            Optional.of(TIME),
            retriesDiffer,
            0);
    NormalizeResult result = new WebhookNormalizer(TestEvent.LATENESS).normalize(record, 0, 0);
    return new EventEncoder(/* hourlyActivity= */ true)
        .encode(((NormalizeResult.Normalized) result).event());
  }

  @Test
  void aLargeConflictKeepsItsOffsetAndBody() throws Exception {
    TestEvent large = event("a").body("x".repeat(2_000_000)).offset(7);
    send(event("a"), large);
    Reject reject = rejects().get(0);
    assertThat(reject.wire().value().length).isEqualTo(2_000_000);
    assertThat(reject.size()).isEqualTo(2_000_000);
    assertThat(reject.origin()).isEqualTo("webhook-events/1/7");
  }

  @Test
  void aDifferentBodyFromAnotherHookIsADuplicate() throws Exception {
    send(event("a"), event("a").hook("other").form("payload=%7B%7D"));
    assertThat(harness.extractOutputValues())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(event("a").encoded());
    assertThat(rejects()).isEmpty();
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(1);
  }

  @Test
  void aDuplicateDoesNotExtendTheStateTtl() throws Exception {
    send(event("a"));
    harness.setStateTtlProcessingTime(14 * DAY);
    send(event("a").offset(1));
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(1);
    harness.setStateTtlProcessingTime(15 * DAY + 1);
    send(event("a").offset(2));
    assertThat(harness.extractOutputValues()).hasSize(2);
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(1);
  }

  @Test
  void treatsADeliveryAsNewAfterTheStateHasExpired() throws Exception {
    send(event("a"));
    harness.setStateTtlProcessingTime(15 * DAY + 1);
    TestEvent other = event("a").body("{\"other\":1}");
    send(other, other.offset(1));
    assertThat(harness.extractOutputValues())
        .usingRecursiveFieldByFieldElementComparator()
        .contains(other.encoded());
    assertThat(rejects()).isEmpty();
    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(1);
  }

  @Test
  void dropsDuplicatesAndKeepsTheTtlAfterARestore() throws Exception {
    send(event("a"));
    OperatorSubtaskState snapshot = harness.snapshot(1, 1);
    harness.close();
    harness = newHarness();
    harness.setStateTtlProcessingTime(14 * DAY);
    harness.initializeState(snapshot);
    harness.open();
    send(event("a").offset(1), event("a").body("{\"other\":1}").offset(2));
    assertThat(harness.extractOutputValues()).isEmpty();
    assertThat(rejects()).hasSize(1);
    harness.setStateTtlProcessingTime(15 * DAY + 1);
    send(event("a").offset(3));
    assertThat(harness.extractOutputValues()).hasSize(1);
  }

  @Test
  void dropsADuplicateThatWasUnreadDuringAStopOf40Days() throws Exception {
    send(event("a"));
    OperatorSubtaskState snapshot = harness.snapshot(1, 1);
    harness.close();

    oldestRecordAge = Duration.ofDays(40);
    harness = newHarness();
    harness.setStateTtlProcessingTime((7 + 40) * DAY);
    harness.initializeState(snapshot);
    harness.open();
    send(event("a").offset(1));

    assertThat(harness.extractOutputValues()).isEmpty();
  }

  @Test
  void aReplayAfterARestoreCountsEachDuplicateOnce() throws Exception {
    send(event("a"), event("a").offset(1));
    OperatorSubtaskState snapshot = harness.snapshot(1, 1);
    send(event("a").offset(2));
    harness.close();

    harness = newHarness();
    harness.initializeState(snapshot);
    harness.open();
    send(event("a").offset(2));

    assertThat(counter(DropDuplicates.DROPPED_COUNTER)).isEqualTo(2);
  }

  private void send(TestEvent... events) throws Exception {
    for (TestEvent event : events) {
      harness.processElement(new StreamRecord<>(event.encoded()));
    }
  }

  private List<Reject> rejects() {
    Queue<StreamRecord<Reject>> output = harness.getSideOutput(REJECTS);
    return output == null ? List.of() : output.stream().map(StreamRecord::getValue).toList();
  }

  private long counter(String name) {
    return metrics.counter(name);
  }

  private KeyedOneInputStreamOperatorTestHarness<String, EncodedEvent, EncodedEvent> newHarness()
      throws Exception {
    var topic = FakeTopicInspector.returning(new Present("id", Map.of(), oldestRecordAge));
    metrics = new MetricsEnvironment();
    return new KeyedOneInputStreamOperatorTestHarness<>(
        new KeyedProcessOperator<>(
            new DropDuplicates(HORIZON.stateTtlFor(topic, "webhook-events"), REJECTS)),
        EncodedEvent::identity,
        Types.STRING,
        metrics.environment());
  }
}
