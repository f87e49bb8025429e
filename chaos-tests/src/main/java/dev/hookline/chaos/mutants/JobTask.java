package dev.hookline.chaos.mutants;

import dev.hookline.jobs.dedup.DropDuplicates;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import java.time.Duration;
import java.util.List;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.streaming.runtime.operators.sink.CommitterOperatorFactory;
import org.apache.flink.streaming.runtime.operators.sink.SinkWriterOperatorFactory;
import org.apache.flink.streaming.util.KeyedOneInputStreamOperatorTestHarness;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.OutputTag;
import org.jspecify.annotations.Nullable;

/**
 * Runs the job's deduplication and sink in Flink's operator test harnesses, so that the caller
 * decides when a checkpoint completes and when the task crashes.
 *
 * @param <C> the sink's committable
 */
final class JobTask<C> implements AutoCloseable {

  private static final Duration HORIZON = Duration.ofDays(7);

  /**
   * The checkpointed state of each operator. {@code committer} is null if the sink has no
   * committer.
   */
  record Checkpoint(
      long id,
      OperatorSubtaskState dedup,
      OperatorSubtaskState writer,
      @Nullable OperatorSubtaskState committer) {}

  private final OneInputStreamOperatorTestHarness<EncodedEvent, EncodedEvent> dedup;
  private final OneInputStreamOperatorTestHarness<EncodedEvent, CommittableMessage<C>> writer;

  /** Null for a sink without a committer. */
  private final OneInputStreamOperatorTestHarness<CommittableMessage<C>, CommittableMessage<C>>
      committer;

  private JobTask(
      KeyedProcessFunction<String, EncodedEvent, EncodedEvent> dropDuplicates,
      Sink<EncodedEvent> sink,
      @Nullable SupportsCommitter<C> commits)
      throws Exception {
    dedup =
        new KeyedOneInputStreamOperatorTestHarness<>(
            new KeyedProcessOperator<>(dropDuplicates), EncodedEvent::identity, Types.STRING);
    writer = new OneInputStreamOperatorTestHarness<>(new SinkWriterOperatorFactory<>(sink));
    committer =
        commits == null
            ? null
            : new OneInputStreamOperatorTestHarness<>(
                new CommitterOperatorFactory<>(commits, false, true));
  }

  /** Returns the real deduplication function. */
  static DropDuplicates dropDuplicates() {
    return new DropDuplicates(
        () -> HORIZON.multipliedBy(2),
        new OutputTag<>("rejects", TypeInformation.of(Reject.class)));
  }

  /** Starts a task from a checkpoint, or without state if {@code from} is null. */
  static JobTask<?> start(
      KeyedProcessFunction<String, EncodedEvent, EncodedEvent> dropDuplicates,
      Sink<EncodedEvent> sink,
      @Nullable Checkpoint from)
      throws Exception {
    JobTask<?> task =
        sink instanceof SupportsCommitter<?> commits
            ? new JobTask<>(dropDuplicates, sink, commits)
            : new JobTask<>(dropDuplicates, sink, (SupportsCommitter<Void>) null);
    try {
      if (task.committer != null) {
        open(task.committer, from, from == null ? null : from.committer());
      }
      open(task.writer, from, from == null ? null : from.writer());
      open(task.dedup, from, from == null ? null : from.dedup());
      return task;
    } catch (Exception e) {
      task.close();
      throw e;
    }
  }

  private static void open(
      OneInputStreamOperatorTestHarness<?, ?> operator,
      @Nullable Checkpoint from,
      @Nullable OperatorSubtaskState state)
      throws Exception {
    if (from != null) {
      operator.setRestoredCheckpointId(from.id());
      operator.setup();
      operator.initializeState(state);
    }
    operator.open();
  }

  void read(List<EncodedEvent> events) throws Exception {
    for (EncodedEvent event : events) {
      dedup.processElement(event, 0);
    }
    for (EncodedEvent uniqueEvent : dedup.extractOutputValues()) {
      writer.processElement(uniqueEvent, 0);
    }
    dedup.getOutput().clear();
  }

  /** Takes a checkpoint and completes it, so that the sink commits. */
  Checkpoint checkpoint(long id) throws Exception {
    writer.prepareSnapshotPreBarrier(id);
    if (committer != null) {
      for (CommittableMessage<C> message : writer.extractOutputValues()) {
        committer.processElement(message, 0);
      }
    }
    writer.getOutput().clear();
    Checkpoint checkpoint =
        new Checkpoint(
            id,
            dedup.snapshot(id, id),
            writer.snapshot(id, id),
            committer == null ? null : committer.snapshot(id, id));
    if (committer != null) {
      committer.notifyOfCompletedCheckpoint(id);
    }
    return checkpoint;
  }

  /** Simulates a crash: nothing is flushed. */
  @Override
  public void close() {
    IOUtils.closeAllQuietly(dedup, writer, committer);
  }
}
