package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.block.BlockFile;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.operators.testutils.MockEnvironment;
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

  /**
   * A checkpoint's state.
   *
   * @param files the content of the block files that it names
   */
  record Checkpoint(
      long id,
      OperatorSubtaskState writer,
      OperatorSubtaskState committer,
      Map<Path, byte[]> files) {}

  private static final JobID JOB = new JobID();

  private final List<MockEnvironment> tasks;
  private final OneInputStreamOperatorTestHarness<Long, CommittableMessage<PendingBlock>> writer;
  private final OneInputStreamOperatorTestHarness<
          CommittableMessage<PendingBlock>, CommittableMessage<PendingBlock>>
      committer;
  private final List<PendingBlock> emitted = new ArrayList<>();

  private final Map<Path, byte[]> files = new HashMap<>();

  private SinkHarness(ClickHouseSink<Long> sink, JobID job) throws Exception {
    tasks =
        Stream.generate(() -> MockEnvironment.builder().setJobID(job).build()).limit(2).toList();
    writer =
        new OneInputStreamOperatorTestHarness<>(
            new SinkWriterOperatorFactory<>(sink), tasks.get(0));
    @SuppressWarnings("unchecked") // only for EXACTLY_ONCE
    SupportsCommitter<PendingBlock> commits = (SupportsCommitter<PendingBlock>) sink;
    committer =
        new OneInputStreamOperatorTestHarness<>(
            new CommitterOperatorFactory<>(commits, false, true), tasks.get(1));
  }

  /** Starts without state. */
  static SinkHarness start(ClickHouseSinkBuilder<Long> sink) throws Exception {
    SinkHarness harness = new SinkHarness(sink.build(), JOB);
    harness.committer.open();
    harness.writer.open();
    return harness;
  }

  /**
   * Starts from a checkpoint, and commits its blocks. Its files are put back, as if the task had
   * died before it removed them. Otherwise the sink would not send a committed block again.
   */
  static SinkHarness restore(ClickHouseSinkBuilder<Long> sink, Checkpoint from) throws Exception {
    for (Map.Entry<Path, byte[]> file : from.files().entrySet()) {
      if (!Files.exists(file.getKey())) {
        Files.write(file.getKey(), file.getValue());
      }
    }
    return restoreWithoutFiles(sink, from);
  }

  /** Like {@link #restore}, but leaves the block files as they are. */
  static SinkHarness restoreWithoutFiles(ClickHouseSinkBuilder<Long> sink, Checkpoint from)
      throws Exception {
    return restore(sink, from, JOB);
  }

  /** Like {@link #restoreWithoutFiles}, with a new job id. */
  static SinkHarness restoreAsAnotherJob(ClickHouseSinkBuilder<Long> sink, Checkpoint from)
      throws Exception {
    return restore(sink, from, new JobID());
  }

  private static SinkHarness restore(ClickHouseSinkBuilder<Long> sink, Checkpoint from, JobID job)
      throws Exception {
    SinkHarness harness = new SinkHarness(sink.build(), job);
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
    for (CommittableMessage<PendingBlock> message : writer.extractOutputValues()) {
      if (message instanceof CommittableWithLineage<PendingBlock> block) {
        emitted.add(block.getCommittable());
        if (block.getCommittable() instanceof BlockFile file && file.path().startsWith("/")) {
          files.put(Path.of(file.path()), Files.readAllBytes(Path.of(file.path())));
        }
      }
      committer.processElement(message, 0);
    }
    writer.getOutput().clear();
    return new Checkpoint(
        id, writer.snapshot(id, id), committer.snapshot(id, id), Map.copyOf(files));
  }

  /** Completes the checkpoint, which commits its blocks. */
  void complete(long id) throws Exception {
    writer.notifyOfCompletedCheckpoint(id);
    committer.notifyOfCompletedCheckpoint(id);
    files.keySet().removeIf(Files::notExists);
  }

  /** The blocks of all barriers, in order. */
  List<PendingBlock> emitted() {
    return emitted;
  }

  byte[] firstFrame() {
    return emitted.get(0) instanceof BlockFile file
        ? files.get(Path.of(file.path()))
        : ((SealedBlock) emitted.get(0)).frame();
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
      for (MockEnvironment task : tasks) {
        task.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException("the operators could not be closed", e);
    }
  }
}
