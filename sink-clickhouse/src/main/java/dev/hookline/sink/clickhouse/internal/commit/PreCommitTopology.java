package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import org.apache.flink.runtime.plugable.SerializationDelegate;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.transformations.PartitionTransformation;
import org.apache.flink.streaming.runtime.partitioner.RescalePartitioner;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/**
 * Puts the writer and the committer into separate tasks. Flink would otherwise chain them, and a
 * single thread would have to alternate between encoding rows and sending blocks.
 *
 * <p>The blocks of a checkpoint reach the committer ahead of its barrier. The committer accepts
 * them only after it has sent the blocks of the previous checkpoint, so it sends one checkpoint at
 * a time.
 */
public final class PreCommitTopology {
  private PreCommitTopology() {}

  /** Returns the same stream, with an exchange between writer and committer. */
  public static DataStream<CommittableMessage<PendingBlock>> separateTasks(
      DataStream<CommittableMessage<PendingBlock>> blocks) {
    return new DataStream<>(
        blocks.getExecutionEnvironment(),
        new PartitionTransformation<>(
            blocks.getTransformation(), new SingleChannelPartitioner<>()));
  }

  /**
   * Sends all blocks of a writer subtask to the same committer subtask. This is necessary because
   * each writer subtask announces how many blocks it has for a checkpoint, and the committer that
   * receives this count waits for all of them.
   *
   * <p>Flink's own rescale partitioner would spread the blocks if the committer had more subtasks
   * than the writer, which can happen when an autoscaler, an override or batch mode sets the two
   * parallelisms separately.
   */
  private static final class SingleChannelPartitioner<T> extends RescalePartitioner<T> {
    private static final long serialVersionUID = 1L;

    @Override
    public int selectChannel(SerializationDelegate<StreamRecord<T>> message) {
      return 0;
    }
  }
}
