package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import org.apache.flink.runtime.plugable.SerializationDelegate;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.transformations.PartitionTransformation;
import org.apache.flink.streaming.runtime.partitioner.RescalePartitioner;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/**
 * Puts writer and committer into separate tasks. Flink would chain them, and then one thread could
 * either encode rows or send blocks.
 *
 * <p>The blocks of a checkpoint reach the committer before the checkpoint's barrier. The committer
 * accepts them after it has sent the blocks of the previous checkpoint, so it sends one checkpoint
 * at a time.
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
   * Sends all blocks of a writer's subtask to one subtask of the committer. Flink counts the blocks
   * of a checkpoint per writer subtask, and the committer that gets the count waits for all of
   * them.
   *
   * <p>Flink's own rescaling would distribute the blocks if the committer has more subtasks than
   * the writer. That can happen: an autoscaler, an override or batch mode sets the parallelism of
   * each.
   */
  private static final class SingleChannelPartitioner<T> extends RescalePartitioner<T> {
    private static final long serialVersionUID = 1L;

    @Override
    public int selectChannel(SerializationDelegate<StreamRecord<T>> message) {
      return 0;
    }
  }
}
