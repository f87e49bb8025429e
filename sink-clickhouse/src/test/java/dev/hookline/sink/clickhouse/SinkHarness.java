package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.connector.sink2.CommittableWithLineage;
import org.apache.flink.streaming.runtime.operators.sink.CommitterOperatorFactory;
import org.apache.flink.streaming.runtime.operators.sink.SinkWriterOperatorFactory;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;

/**
 * Runs one subtask of a sink in Flink's writer and committer operators, in the calling thread. The
 * test triggers and completes the checkpoints, so it can stop between any two steps.
 */
final class SinkHarness implements AutoCloseable {

  /** A checkpoint's state. */
  record Checkpoint(long id, OperatorSubtaskState writer, OperatorSubtaskState committer) {}

  private final OneInputStreamOperatorTestHarness<Long, CommittableMessage<SealedBlock>> writer;
  private final OneInputStreamOperatorTestHarness<
          CommittableMessage<SealedBlock>, CommittableMessage<SealedBlock>>
      committer;
  private final List<SealedBlock> emitted = new ArrayList<>();

  private SinkHarness(ClickHouseSink<Long> sink) throws Exception {
    writer = new OneInputStreamOperatorTestHarness<>(new SinkWriterOperatorFactory<>(sink));
    @SuppressWarnings("unchecked") // only for EXACTLY_ONCE
    SupportsCommitter<SealedBlock> commits = (SupportsCommitter<SealedBlock>) sink;
    committer =
        new OneInputStreamOperatorTestHarness<>(
            new CommitterOperatorFactory<>(commits, false, true));
  }

  /** Starts without state. */
  static SinkHarness start(ClickHouseSinkBuilder<Long> sink) throws Exception {
    SinkHarness harness = new SinkHarness(sink.build());
    harness.committer.open();
    harness.writer.open();
    return harness;
  }

  /** Starts from a checkpoint, and commits its blocks. */
  static SinkHarness restore(ClickHouseSinkBuilder<Long> sink, Checkpoint from) throws Exception {
    SinkHarness harness = new SinkHarness(sink.build());
    harness.committer.setRestoredCheckpointId(from.id());
    harness.committer.setup();
    harness.committer.initializeState(from.committer());
    harness.committer.open();
    harness.writer.setRestoredCheckpointId(from.id());
    harness.writer.setup();
    harness.writer.initializeState(from.writer());
    harness.writer.open();
    return harness;
  }

  void write(long from, long to) throws Exception {
    for (long n : LongStream.range(from, to).toArray()) {
      writer.processElement(n, 0);
    }
  }

  /** Passes the barrier and writes the state. The checkpoint is not complete yet. */
  Checkpoint barrier(long id) throws Exception {
    writer.prepareSnapshotPreBarrier(id);
    for (CommittableMessage<SealedBlock> message : writer.extractOutputValues()) {
      if (message instanceof CommittableWithLineage<SealedBlock> block) {
        emitted.add(block.getCommittable());
      }
      committer.processElement(message, 0);
    }
    writer.getOutput().clear();
    return new Checkpoint(id, writer.snapshot(id, id), committer.snapshot(id, id));
  }

  /** Completes the checkpoint, which commits its blocks. */
  void complete(long id) throws Exception {
    writer.notifyOfCompletedCheckpoint(id);
    committer.notifyOfCompletedCheckpoint(id);
  }

  /** The blocks of all barriers, in order. */
  List<SealedBlock> emitted() {
    return emitted;
  }

  List<String> tokens() {
    return emitted.stream().map(block -> block.token().toString()).toList();
  }

  /** Ends the task without a flush, like a crash. */
  @Override
  public void close() {
    try {
      writer.close();
      committer.close();
    } catch (Exception e) {
      throw new IllegalStateException("the operators could not be closed", e);
    }
  }
}
