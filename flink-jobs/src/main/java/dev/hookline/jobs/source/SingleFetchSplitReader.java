package dev.hookline.jobs.source;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.connector.base.source.reader.RecordsBySplits;
import org.apache.flink.connector.base.source.reader.RecordsWithSplitIds;
import org.apache.flink.connector.kafka.source.metrics.KafkaSourceReaderMetrics;
import org.apache.flink.connector.kafka.source.reader.KafkaPartitionSplitReader;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/**
 * A split reader that fetches more records only after the previous fetch has been processed.
 *
 * <p>The connector's reader would hold up to four fetches: one being processed, two in its queue,
 * and one waiting to enter the queue. With records of the maximum size and two tasks per
 * TaskManager, those would fill most of a small heap. The consumer still prefetches, but that
 * response waits in the socket buffer instead of on the heap.
 */
@SuppressWarnings("try") // the connector's close() throws Exception
final class SingleFetchSplitReader extends KafkaPartitionSplitReader {
  /**
   * How long {@link #fetch} waits for the previous records to be processed. After that it returns
   * no records, and Flink calls it again.
   */
  private static final long PERMIT_TIMEOUT_MILLIS = 100;

  private final Semaphore permit = new Semaphore(1);
  private final LeaderConnections leaders;

  SingleFetchSplitReader(
      Properties consumer, SourceReaderContext context, KafkaSourceReaderMetrics metrics) {
    super(consumer, context, metrics);
    leaders = new LeaderConnections(this);
  }

  @Override
  public RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> fetch() throws IOException {
    try {
      leaders.keepOpen();
    } catch (WakeupException e) {
      return new RecordsBySplits<>(Map.of(), Set.of());
    }
    if (!tryAcquirePermit()) {
      return new RecordsBySplits<>(Map.of(), Set.of());
    }
    boolean returned = false;
    try {
      RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> fetched = super.fetch();
      returned = true;
      return new InFlightRecords(fetched, permit);
    } finally {
      if (!returned) {
        permit.release();
      }
    }
  }

  /**
   * Commits offsets, and retries once after a {@link WakeupException}. The fetcher is woken up for
   * each commit, and if no poll was running at that moment, the consumer throws the pending wakeup
   * here instead. Without the retry, that would restart the job.
   */
  @Override
  public void notifyCheckpointComplete(
      Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
    try {
      super.notifyCheckpointComplete(offsets, callback);
    } catch (WakeupException e) {
      super.notifyCheckpointComplete(offsets, callback);
    }
  }

  private boolean tryAcquirePermit() {
    try {
      return permit.tryAcquire(PERMIT_TIMEOUT_MILLIS, MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Records that release the permit when they have been processed. */
  private static final class InFlightRecords
      implements RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> {
    private final RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> fetched;
    private final Semaphore permit;
    private final AtomicBoolean released = new AtomicBoolean();

    InFlightRecords(RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> fetched, Semaphore permit) {
      this.fetched = fetched;
      this.permit = permit;
    }

    @Override
    public String nextSplit() {
      return fetched.nextSplit();
    }

    @Override
    public ConsumerRecord<byte[], byte[]> nextRecordFromSplit() {
      return fetched.nextRecordFromSplit();
    }

    @Override
    public Set<String> finishedSplits() {
      return fetched.finishedSplits();
    }

    @Override
    public void recycle() {
      fetched.recycle();
      if (released.compareAndSet(false, true)) {
        permit.release();
      }
    }
  }
}
