package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.PendingBlockSerializer;
import dev.hookline.sink.clickhouse.internal.check.ShardConnections;
import dev.hookline.sink.clickhouse.internal.commit.BlockCommitter;
import dev.hookline.sink.clickhouse.internal.commit.JobCheckpoints;
import dev.hookline.sink.clickhouse.internal.commit.JobValidator;
import dev.hookline.sink.clickhouse.internal.commit.PreCommitTopology;
import dev.hookline.sink.clickhouse.internal.writer.WriterFactory;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.CommitterInitContext;
import org.apache.flink.api.connector.sink2.StatefulSinkWriter;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.api.connector.sink2.SupportsWriterState;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.connector.sink2.SupportsPreCommitTopology;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.streaming.api.functions.sink.filesystem.bucketassigners.SimpleVersionedStringSerializer;

/**
 * The sink for {@link DeliveryMode#EXACTLY_ONCE}. The writer seals blocks and emits them as
 * committables, and the committer inserts them once their checkpoint has completed.
 *
 * @param id lets the writer and the committer find each other at runtime; not stored in state
 * @param checkpoints set while Flink builds the job graph, before it serializes the sink
 */
record ExactlyOnceSink<T>(
    WriterFactory<T> writers, UUID id, AtomicReference<JobCheckpoints> checkpoints)
    implements ClickHouseSink<T>,
        SupportsWriterState<T, String>,
        SupportsCommitter<PendingBlock>,
        SupportsPreCommitTopology<PendingBlock, PendingBlock> {

  @Override
  public StatefulSinkWriter<T, String> createWriter(WriterInitContext context) throws IOException {
    return restoreWriter(context, List.of());
  }

  @Override
  public StatefulSinkWriter<T, String> restoreWriter(
      WriterInitContext context, Collection<String> fileOwners) throws IOException {
    return writers.createSealingWriter(id, checkpoints.get(), List.copyOf(fileOwners), context);
  }

  @Override
  public SimpleVersionedSerializer<String> getWriterStateSerializer() {
    return SimpleVersionedStringSerializer.INSTANCE;
  }

  @Override
  public Committer<PendingBlock> createCommitter(CommitterInitContext context) {
    return BlockCommitter.create(writers.settings(), id, checkpoints.get(), context);
  }

  @Override
  public SimpleVersionedSerializer<PendingBlock> getCommittableSerializer() {
    return new PendingBlockSerializer();
  }

  @Override
  public SimpleVersionedSerializer<PendingBlock> getWriteResultSerializer() {
    return new PendingBlockSerializer();
  }

  @Override
  public DataStream<CommittableMessage<PendingBlock>> addPreCommitTopology(
      DataStream<CommittableMessage<PendingBlock>> blocks) {
    checkpoints.set(JobCheckpoints.of(blocks.getExecutionEnvironment()));
    JobValidator.validate(blocks, checkpoints.get().blockFiles(writers.settings()).isPresent());
    return PreCommitTopology.separateTasks(blocks);
  }

  @Override
  public ProcessFunction<T, T> validation() {
    return writers.validation();
  }

  @Override
  public RowValidator<T> validator() {
    return writers.validator();
  }

  @Override
  public void validateTarget() throws IOException, InterruptedException {
    ShardConnections.open(writers.settings(), /* unverifiedBeforeMillis= */ 0).close();
  }

  @Override
  public List<String> inexactViews() throws IOException, InterruptedException {
    return ShardConnections.inexactViews(writers.settings());
  }

  @Override
  public String toString() {
    return "ClickHouseSink[" + writers.settings() + "]";
  }
}
