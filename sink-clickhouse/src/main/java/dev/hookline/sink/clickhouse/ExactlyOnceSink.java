package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlockSerializer;
import dev.hookline.sink.clickhouse.internal.check.CheckedConnection;
import dev.hookline.sink.clickhouse.internal.commit.BlockCommitter;
import dev.hookline.sink.clickhouse.internal.commit.JobValidator;
import dev.hookline.sink.clickhouse.internal.commit.PreCommitTopology;
import dev.hookline.sink.clickhouse.internal.writer.WriterFactory;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.CommitterInitContext;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.connector.sink2.SupportsPreCommitTopology;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.ProcessFunction;

/**
 * {@link DeliveryMode#EXACTLY_ONCE}: the writer seals blocks, which are the committables. Once
 * their checkpoint has completed, the committer inserts them.
 *
 * @param id connects writer and committer; not part of any state
 * @param hasCheckpoints set while Flink builds the job graph, before it serializes the sink. A
 *     writer's context does not have this information.
 */
record ExactlyOnceSink<T>(WriterFactory<T> writers, UUID id, AtomicBoolean hasCheckpoints)
    implements ClickHouseSink<T>,
        SupportsCommitter<SealedBlock>,
        SupportsPreCommitTopology<SealedBlock, SealedBlock> {

  @Override
  public SinkWriter<T> createWriter(WriterInitContext context) throws IOException {
    return writers.createSealingWriter(id, hasCheckpoints.get(), context);
  }

  @Override
  public Committer<SealedBlock> createCommitter(CommitterInitContext context) {
    return BlockCommitter.create(writers.settings(), id, context);
  }

  @Override
  public SimpleVersionedSerializer<SealedBlock> getCommittableSerializer() {
    return new SealedBlockSerializer();
  }

  @Override
  public SimpleVersionedSerializer<SealedBlock> getWriteResultSerializer() {
    return new SealedBlockSerializer();
  }

  @Override
  public DataStream<CommittableMessage<SealedBlock>> addPreCommitTopology(
      DataStream<CommittableMessage<SealedBlock>> blocks) {
    JobValidator.validate(blocks);
    hasCheckpoints.set(JobValidator.hasCheckpoints(blocks.getExecutionEnvironment()));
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
    CheckedConnection.open(writers.settings(), /* unverifiedBeforeMillis= */ 0).close();
  }

  @Override
  public List<String> inexactViews() throws IOException, InterruptedException {
    return CheckedConnection.inexactViews(writers.settings());
  }

  @Override
  public String toString() {
    return "ClickHouseSink[" + writers.settings() + "]";
  }
}
