package dev.hookline.jobs.metrics;

import static dev.hookline.jobs.TestEvent.TIME;
import static dev.hookline.jobs.TestEvent.event;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.RejectReason;
import dev.hookline.jobs.MetricsEnvironment;
import dev.hookline.jobs.TestEvent;
import dev.hookline.jobs.bootstrap.StoredState;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.util.KeyedOneInputStreamOperatorTestHarness;
import org.apache.flink.util.OutputTag;
import org.apache.flink.util.function.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HourlyMetricsTest {

  private static final OutputTag<Reject> REJECTS =
      new OutputTag<>("rejects", TypeInformation.of(Reject.class));
  private static final Duration RETENTION = Duration.ofDays(12);
  private static final long FIRE_INTERVAL = 5_000;
  private static final long TEN_MINUTES = 600_000;
  private static final long HOUR = Instant.parse("2026-03-05T10:00:00Z").toEpochMilli();
  private static final long REMOVAL_TIME = Lateness.endOf(HOUR) + RETENTION.toMillis();

  private KeyedOneInputStreamOperatorTestHarness<
          Tuple3<String, String, String>, Contribution, PersonHour>
      harness;

  private MetricsEnvironment metrics;
  private List<PersonHour> storedHours = List.of();

  @BeforeEach
  void start() throws Exception {
    harness = newHarness();
    harness.open();
    harness.setProcessingTime(1);
  }

  @AfterEach
  void stop() throws Exception {
    harness.close();
  }

  @Test
  void emitsAChangedHourOnceAtTheNextFiring() throws Exception {
    send(event("a"), event("b").counts(Map.of(Metric.REVIEW_LATENCY_MS, 70L)));
    harness.setProcessingTime(FIRE_INTERVAL - 1);
    assertThat(harness.extractOutputValues()).isEmpty();
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(harness.extractOutputValues())
        .containsExactly(row(HOUR, 2, Map.of(Metric.PR_MERGED, 1L, Metric.REVIEW_LATENCY_MS, 70L)));
    harness.setProcessingTime(3 * FIRE_INTERVAL);
    assertThat(harness.extractOutputValues()).hasSize(1);
    send(event("c"));
    harness.setProcessingTime(4 * FIRE_INTERVAL);
    assertThat(harness.extractOutputValues()).hasSize(2);
    assertThat(last())
        .isEqualTo(row(HOUR, 3, Map.of(Metric.PR_MERGED, 2L, Metric.REVIEW_LATENCY_MS, 70L)));
    assertThat(last().version()).isEqualTo(3);
  }

  @Test
  void aggregatesEachHourAndPersonSeparately() throws Exception {
    send(
        event("a"),
        event("b").at(TIME.plusSeconds(1_800)),
        event("c").person("8"),
        event("d").at(TIME.plusSeconds(1_799)));
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(harness.extractOutputValues())
        .containsExactlyInAnyOrder(
            row(HOUR, 2, Map.of(Metric.PR_MERGED, 2L)),
            row(HOUR + 3_600_000, 1, Map.of(Metric.PR_MERGED, 1L)),
            new PersonHour(
                "acme", "github", "8", HOUR, new HourTotals(1, Map.of(Metric.PR_MERGED, 1L))));
  }

  @Test
  void aPendingChangeSurvivesARestore() throws Exception {
    send(event("a"));
    restore(harness.snapshot(1, 1));
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(harness.extractOutputValues())
        .containsExactly(row(HOUR, 1, Map.of(Metric.PR_MERGED, 1L)));
  }

  @Test
  void aChangeFromAClockThatWasAheadIsEmittedSoonAfterARestore() throws Exception {
    harness.setProcessingTime(TEN_MINUTES);
    send(event("a"));
    restore(harness.snapshot(1, 1));
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(harness.extractOutputValues())
        .containsExactly(row(HOUR, 1, Map.of(Metric.PR_MERGED, 1L)));
    assertThat(harness.numProcessingTimeTimers()).isZero();
  }

  @Test
  void aReplayAfterARestoreGivesTheSameTotalsAndVersion() throws Exception {
    send(event("a"));
    OperatorSubtaskState snapshot = harness.snapshot(1, 1);
    send(event("b"), event("c").counts(Map.of(Metric.REVIEWS, 1L)));
    harness.setProcessingTime(FIRE_INTERVAL);
    PersonHour before = last();
    restore(snapshot);
    send(event("c").counts(Map.of(Metric.REVIEWS, 1L)), event("b"));
    harness.setProcessingTime(2 * FIRE_INTERVAL);
    assertThat(last()).isEqualTo(before);
    assertThat(last().version()).isEqualTo(before.version());
  }

  @Test
  void emitsAPendingChangeBeforeRemovingTheHoursState() throws Exception {
    send(event("a"));
    harness.processWatermark(REMOVAL_TIME - 1);
    assertThat(harness.extractOutputValues()).isEmpty();
    harness.processWatermark(REMOVAL_TIME);
    assertThat(harness.extractOutputValues())
        .containsExactly(row(HOUR, 1, Map.of(Metric.PR_MERGED, 1L)));
    assertThat(harness.numEventTimeTimers()).isZero();
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(harness.extractOutputValues()).hasSize(1);
    // Only the "removed-through" state remains.
    assertThat(harness.numKeyedStateEntries()).isEqualTo(1);
  }

  @Test
  void rejectsAnEventOfARemovedHour() throws Exception {
    send(event("a"));
    harness.processWatermark(REMOVAL_TIME);
    assertThat(harness.extractOutputValues()).hasSize(1);
    restore(harness.snapshot(1, 1)); // loses the watermark
    send(event("b").offset(5));
    harness.setProcessingTime(FIRE_INTERVAL);
    harness.processWatermark(REMOVAL_TIME + 1);
    assertThat(harness.extractOutputValues()).isEmpty();
    assertThat(metrics.counter(HourlyMetrics.EXPIRED_COUNTER)).isEqualTo(1);
    Reject reject = rejects().get(0);
    assertThat(reject.reason()).isEqualTo(RejectReason.WINDOW_EXPIRED);
    assertThat(reject.origin()).isEqualTo("webhook-events/1/5");
    assertThat(reject.metadata().eventId()).isEqualTo("b");
    assertThat(reject.wire()).isNull();
  }

  @Test
  void aLateEventReplayedAfterItsHourWasRemovedChangesNothing() throws Exception {
    Instant tooLate = Instant.ofEpochMilli(Lateness.endOf(HOUR)).plus(Duration.ofDays(4));
    TestEvent late = event("late").received(tooLate);
    send(event("a"), late, event("just").received(tooLate.minusMillis(1)));
    harness.processWatermark(REMOVAL_TIME);
    PersonHour closed = last();
    assertThat(closed.totals().events()).isEqualTo(2);
    send(late);
    harness.setProcessingTime(FIRE_INTERVAL);
    harness.processWatermark(REMOVAL_TIME + 1);
    assertThat(harness.extractOutputValues()).containsExactly(closed);
    assertThat(rejects()).isEmpty();
  }

  @Test
  void ignoresEventsWithoutAPersonOrContributions() throws Exception {
    send(event("a").person(""), event("b").counts(Map.of()));
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(harness.extractOutputValues()).isEmpty();
    assertThat(harness.numKeyedStateEntries()).isZero();
  }

  @Test
  void countsEventsOfALaggingPartition() throws Exception {
    send(event("a"));
    harness.processWatermark(REMOVAL_TIME - 1);
    send(event("b"));
    harness.setProcessingTime(FIRE_INTERVAL);
    assertThat(last()).isEqualTo(row(HOUR, 2, Map.of(Metric.PR_MERGED, 2L)));
  }

  @Test
  void aStoredHourIsLoadedOnceAndStaysOpenUntilItsRemovalTime() throws Exception {
    storedHours = List.of(row(HOUR, 5, Map.of(Metric.PR_MERGED, 5L)));
    stop();
    start();
    send(event("a"));
    restore(harness.snapshot(1, 1));

    harness.processWatermark(REMOVAL_TIME - 1);
    send(event("b"));
    harness.processWatermark(REMOVAL_TIME);

    assertThat(harness.extractOutputValues())
        .containsExactly(row(HOUR, 7, Map.of(Metric.PR_MERGED, 7L)));
  }

  private record StoredHours(List<PersonHour> hours) implements StoredState {
    @Override
    public void forEachHour(ThrowingConsumer<PersonHour, Exception> action) throws Exception {
      for (PersonHour hour : hours) {
        action.accept(hour);
      }
    }
  }

  /** Sends only the events that the pipeline's filter would pass. */
  private void send(TestEvent... events) throws Exception {
    for (TestEvent event : events) {
      NormalizedEvent normalized = event.normalized();
      if (Contribution.isWindowed(normalized)) {
        harness.processElement(new StreamRecord<>(Contribution.of(normalized)));
      }
    }
  }

  private PersonHour last() {
    List<PersonHour> rows = harness.extractOutputValues();
    return rows.get(rows.size() - 1);
  }

  private List<Reject> rejects() {
    Queue<StreamRecord<Reject>> output = harness.getSideOutput(REJECTS);
    return output == null ? List.of() : output.stream().map(StreamRecord::getValue).toList();
  }

  private static PersonHour row(long hour, long events, Map<Metric, Long> sums) {
    return new PersonHour("acme", "github", "9", hour, new HourTotals(events, sums));
  }

  private void restore(OperatorSubtaskState snapshot) throws Exception {
    harness.close();
    harness = newHarness();
    harness.initializeState(snapshot);
    harness.open();
    harness.setProcessingTime(1);
  }

  private KeyedOneInputStreamOperatorTestHarness<
          Tuple3<String, String, String>, Contribution, PersonHour>
      newHarness() throws Exception {
    metrics = new MetricsEnvironment();
    return new KeyedOneInputStreamOperatorTestHarness<>(
        new HourlyMetricsOperator(
            new HourlyMetrics(RETENTION, Duration.ofMillis(FIRE_INTERVAL), REJECTS),
            new StoredHours(storedHours)),
        HourlyMetrics::key,
        Types.TUPLE(Types.STRING, Types.STRING, Types.STRING),
        metrics.environment());
  }
}
