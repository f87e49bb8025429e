package dev.hookline.jobs.source;

import static dev.hookline.jobs.TestEvent.event;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.contract.Headers;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.source.TopicInspector.Absent;
import dev.hookline.jobs.source.TopicInspector.OffsetRange;
import dev.hookline.jobs.source.TopicInspector.Present;
import dev.hookline.jobs.source.TopicInspector.Unknown;
import java.time.Duration;
import java.util.Map;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.util.AbstractStreamOperatorTestHarness;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopicGuardTest {

  private OneInputStreamOperatorTestHarness<KafkaRecord, KafkaRecord> harness;

  @AfterEach
  void stop() throws Exception {
    if (harness != null) {
      harness.close();
    }
  }

  @Test
  void forwardsEveryRecord() throws Exception {
    start(null, topic("id", 0, 100));
    read(4, 5);
    assertThat(harness.extractOutputValues()).hasSize(2);
  }

  @Test
  void skipsAFillerAndResumesAfterIt() throws Exception {
    start(null, topic("id", 0, 100));
    WireRecord filler = new WireRecord(null, Map.of(Headers.FILLER, new byte[0]), null);
    harness.processElement(new StreamRecord<>(new KafkaRecord("t", 1, 5, 0, filler)));
    assertThat(harness.extractOutputValues()).isEmpty();
    OperatorSubtaskState state = harness.snapshot(1, 1);
    harness.close();

    start(state, topic("id", 6, 6));
  }

  @Test
  void resumesFromTheRestoredOffsets() throws Exception {
    OperatorSubtaskState state = stateAfterReading(4, 5);
    start(state, topic("id", 6, 6));
    read(6);
    assertThat(harness.extractOutputValues()).hasSize(1);
  }

  @Test
  void failsOnARecreatedTopic() throws Exception {
    OperatorSubtaskState state = stateAfterReading(4, 5);
    assertThatThrownBy(() -> start(state, topic("other", 0, 100)))
        .isInstanceOf(RecordsLostException.class)
        .hasMessageContaining("webhook-events was recreated")
        .hasMessageContaining("belongs to id id")
        .hasMessageContaining("has id other");
  }

  @Test
  void failsOnATopicRecreatedBeforeTheFirstRecord() throws Exception {
    OperatorSubtaskState state = stateAfterReading();
    assertThatThrownBy(() -> start(state, topic("other", 0, 0)))
        .isInstanceOf(RecordsLostException.class)
        .hasMessageContaining("recreated");
  }

  @Test
  void failsWhenRetentionDeletedUnreadRecords() throws Exception {
    OperatorSubtaskState state = stateAfterReading(4, 5);
    assertThatThrownBy(() -> start(state, topic("id", 9, 100)))
        .isInstanceOf(RecordsLostException.class)
        .hasMessageContaining("next offset of webhook-events/1 is 6")
        .hasMessageContaining("begins at 9: 3 records were deleted unread")
        .hasMessageStartingWith("[UNREAD_RECORDS_DELETED] ");
  }

  @Test
  void failsOnATruncatedLog() throws Exception {
    OperatorSubtaskState state = stateAfterReading(4, 5);
    assertThatThrownBy(() -> start(state, topic("id", 0, 5)))
        .isInstanceOf(RecordsLostException.class)
        .hasMessageContaining("the log ends at 5")
        .hasMessageStartingWith("[READ_RECORDS_LOST] ");
  }

  @Test
  void theOldEndOfADeposedLeaderIsNoTruncation() throws Exception {
    OperatorSubtaskState state = stateAfterReading(4, 5);
    startAtDeposedLeader(state, topic("id", 0, 6));
    harness.close();

    assertThatThrownBy(() -> startAtDeposedLeader(state, new Unknown("timed out")))
        .isInstanceOf(TopicValidationException.class)
        .hasMessage("cannot describe topic webhook-events: timed out");
  }

  private void startAtDeposedLeader(OperatorSubtaskState state, TopicInspector.TopicState confirmed)
      throws Exception {
    TopicInspector.Factory inspector = FakeTopicInspector.returning(topic("id", 0, 5));
    FakeTopicInspector.setConfirmed(confirmed);
    start(inspector, state);
  }

  @Test
  void failsOnAMissingPartition() throws Exception {
    OperatorSubtaskState state = stateAfterReading(4);
    assertThatThrownBy(
            () -> start(state, new Present("id", Map.of(0, new OffsetRange(0, 9)), Duration.ZERO)))
        .isInstanceOf(RecordsLostException.class)
        .hasMessageContaining("partition webhook-events/1 no longer exists");
  }

  @Test
  void doesNotStartWithoutATopicOrABroker() {
    assertThatThrownBy(() -> start(null, new Absent()))
        .isInstanceOf(TopicValidationException.class)
        .hasMessageContaining("topic webhook-events does not exist");
    assertThatThrownBy(() -> start(null, new Unknown("refused")))
        .isInstanceOf(TopicValidationException.class)
        .hasMessageContaining("cannot describe topic webhook-events: refused");
  }

  @Test
  void failsTheCheckpointAfterTheTopicWasRecreated() throws Exception {
    start(null, topic("id", 0, 100));
    read(1);
    FakeTopicInspector.set(topic("other", 0, 100));
    assertThatThrownBy(() -> harness.snapshot(1, 1))
        .hasStackTraceContaining("webhook-events was recreated");
  }

  @Test
  void aBrokerOutageDoesNotFailTheCheckpoint() throws Exception {
    start(null, topic("id", 0, 100));
    read(1);
    FakeTopicInspector.set(new Unknown("refused"));
    OperatorSubtaskState state = harness.snapshot(1, 1);
    harness.close();
    start(state, topic("id", 2, 2));
  }

  @Test
  void usesTheHighestOffsetOfAPartitionAfterRescaling() throws Exception {
    OperatorSubtaskState behind = stateAfterReading(4);
    OperatorSubtaskState ahead = stateAfterReading(4, 5, 6);
    OperatorSubtaskState both = AbstractStreamOperatorTestHarness.repackageState(behind, ahead);
    assertThatThrownBy(() -> start(both, topic("id", 0, 6)))
        .hasMessageContaining("next offset of webhook-events/1 is 7");
    start(both, topic("id", 7, 7));
  }

  private OperatorSubtaskState stateAfterReading(long... offsets) throws Exception {
    start(null, topic("id", 0, 100));
    read(offsets);
    OperatorSubtaskState state = harness.snapshot(1, 1);
    harness.close();
    return state;
  }

  private void start(OperatorSubtaskState state, TopicInspector.TopicState topicState)
      throws Exception {
    start(FakeTopicInspector.returning(topicState), state);
  }

  private void start(TopicInspector.Factory inspector, OperatorSubtaskState state)
      throws Exception {
    harness = new OneInputStreamOperatorTestHarness<>(new TopicGuard(inspector, "webhook-events"));
    if (state != null) {
      harness.initializeState(state);
    }
    harness.open();
  }

  private void read(long... offsets) throws Exception {
    for (long offset : offsets) {
      harness.processElement(new StreamRecord<>(event("e" + offset).offset(offset).kafkaRecord()));
    }
  }

  private static Present topic(String id, long beginning, long end) {
    return new Present(id, Map.of(1, new OffsetRange(beginning, end)), Duration.ZERO);
  }
}
