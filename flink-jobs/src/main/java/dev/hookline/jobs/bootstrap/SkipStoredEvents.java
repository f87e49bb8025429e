package dev.hookline.jobs.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent.Receipt;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFilterFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops each event whose Kafka record already has a row in {@code normalized_events}. The job reads
 * such records if it was restored from an older checkpoint than the newest. It would write them in
 * new blocks, which materialized views would count again.
 *
 * <p>At a partition's first event after a start, the filter looks up the last stored offset.
 * Usually that lies before the event, so no further query is needed. Otherwise it reads the stored
 * rows page by page. Comparing offsets alone would lose events, because only some blocks of a lost
 * checkpoint may have been inserted, and because a truncated log uses its offsets again.
 *
 * <p>The filter keeps nothing in checkpoints, so it does not matter which one was restored.
 */
final class SkipStoredEvents extends RichFilterFunction<EncodedEvent> {
  private static final long serialVersionUID = 1L;

  /** The number of offsets per partition whose rows are in memory at once, at 8 bytes each. */
  static final int PAGE_OFFSETS = 20_000;

  private static final Logger LOG = LoggerFactory.getLogger(SkipStoredEvents.class);

  private static final String END_OFFSET =
      """
      SELECT if(count() = 0, 0, max(kafka_offset) + 1) FROM normalized_events
      WHERE topic_id = {topic_id:String} AND kafka_partition = {partition:Int32} AND kafka_offset >= {from:Int64}""";

  /**
   * Selects a hash of each stored event in a range of offsets. The hash must match {@link #hash}.
   */
  private static final String PAGE =
      """
      SELECT reinterpretAsInt64(reverse(substring(
          SHA256(concat(toString(kafka_offset), ':', org, ':', source, ':', event_id)), 1, 8)))
      FROM normalized_events
      WHERE topic_id = {topic_id:String} AND kafka_partition = {partition:Int32}
          AND kafka_offset >= {from:Int64} AND kafka_offset < {until:Int64}""";

  private final ClickHouseReader reader;
  private transient Map<Integer, StoredPartition> partitions;

  SkipStoredEvents(JobConfig.ClickHouse server) {
    this.reader = new ClickHouseReader(server, JobConfig.ClickHouse.REQUEST_TIMEOUT);
  }

  @Override
  public void open(OpenContext context) {
    partitions = new HashMap<>();
  }

  @Override
  public boolean filter(EncodedEvent event) throws IOException, InterruptedException {
    Receipt receipt = event.receipt();
    StoredPartition stored = partitions.get(receipt.kafkaPartition());
    if (stored == null) {
      stored = new StoredPartition(lookUp(END_OFFSET, receipt)[0]);
      partitions.put(receipt.kafkaPartition(), stored);
      if (receipt.kafkaOffset() < stored.endOffset) {
        LOG.warn(
            "the job is behind ClickHouse: it reads partition {} at offset {}, but rows exist up to"
                + " offset {}. It skips the events that are already stored",
            receipt.kafkaPartition(),
            receipt.kafkaOffset(),
            stored.endOffset - 1);
      }
    }
    if (receipt.kafkaOffset() >= stored.endOffset) {
      return true;
    }
    if (receipt.kafkaOffset() >= stored.pageEnd) {
      stored.pageHashes = lookUp(PAGE, receipt);
      stored.pageEnd = receipt.kafkaOffset() + PAGE_OFFSETS;
    }
    return Arrays.binarySearch(stored.pageHashes, hash(event)) < 0;
  }

  private static long hash(EncodedEvent event) {
    String key = event.receipt().kafkaOffset() + ":" + event.identity();
    return HexFormat.fromHexDigitsToLong(ContentHash.of(key.getBytes(UTF_8)), 0, 16);
  }

  /** Returns the sorted values of a query. Retries for as long as the sinks would. */
  private long[] lookUp(String sql, Receipt from) throws IOException, InterruptedException {
    Map<String, Object> parameters =
        Map.of(
            "topic_id", from.topicId(),
            "partition", from.kafkaPartition(),
            "from", from.kafkaOffset(),
            "until", from.kafkaOffset() + PAGE_OFFSETS);
    return reader.retry(
        "which events are already stored",
        () -> {
          if (partitions.isEmpty()) {
            reader.syncReplica(EventRows.TABLE);
          }
          LongStream.Builder values = LongStream.builder();
          reader.query(sql, parameters, row -> values.add(row.getLong(1)));
          return values.build().sorted().toArray();
        });
  }

  /** The rows of a Kafka partition, whose events arrive in the order of their offsets. */
  private static final class StoredPartition {
    final long endOffset;
    long pageEnd;
    long[] pageHashes = {};

    StoredPartition(long endOffset) {
      this.endOffset = endOffset;
    }
  }
}
