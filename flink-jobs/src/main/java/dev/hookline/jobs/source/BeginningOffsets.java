package dev.hookline.jobs.source;

import java.util.Collection;
import java.util.Map;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.common.TopicPartition;

/**
 * Starts each partition at the offset of its first record, with offset resets disabled.
 *
 * <p>The connector's {@code earliest()} stores a marker instead of an offset, and relies on the
 * consumer's automatic offset reset. If retention deleted records before the job read them, the
 * consumer would then silently skip them. With the reset disabled, such a gap is an error.
 */
@SuppressWarnings("deprecation") // the connector's interface uses a deprecated type of the client
final class BeginningOffsets implements OffsetsInitializer {
  private static final long serialVersionUID = 1L;

  @Override
  public Map<TopicPartition, Long> getPartitionOffsets(
      Collection<TopicPartition> partitions, PartitionOffsetsRetriever retriever) {
    return retriever.beginningOffsets(partitions);
  }

  @Override
  public OffsetResetStrategy getAutoOffsetResetStrategy() {
    return OffsetResetStrategy.NONE;
  }
}
