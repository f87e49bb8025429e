package dev.hookline.jobs.source;

import dev.hookline.config.KafkaAccess;
import dev.hookline.jobs.JobConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.api.java.typeutils.ResultTypeQueryable;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.source.reader.RecordsWithSplitIds;
import org.apache.flink.connector.base.source.reader.synchronization.FutureCompletingBlockingQueue;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.KafkaSourceOptions;
import org.apache.flink.connector.kafka.source.enumerator.KafkaSourceEnumState;
import org.apache.flink.connector.kafka.source.metrics.KafkaSourceReaderMetrics;
import org.apache.flink.connector.kafka.source.reader.KafkaRecordEmitter;
import org.apache.flink.connector.kafka.source.reader.KafkaSourceReader;
import org.apache.flink.connector.kafka.source.reader.fetcher.KafkaSourceFetcherManager;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topic with Flink's Kafka source, but with readers whose memory use is bounded.
 *
 * <p>Kafka's fetch limits are soft, because a single batch that exceeds them is still returned.
 * They also apply to the compressed size, and lz4 compresses a body that repeats one letter by a
 * factor of 250. The limits are therefore set so low that even such a fetch decompresses to about
 * one body of the maximum size. {@link SingleFetchSplitReader} ensures that only one fetch is on
 * the heap at a time.
 */
public final class WebhookSource
    implements Source<KafkaRecord, KafkaPartitionSplit, KafkaSourceEnumState>,
        ResultTypeQueryable<KafkaRecord> {
  private static final long serialVersionUID = 1L;

  /** Maximum compressed size of a fetch response. */
  private static final int MAX_FETCH_BYTES = 128 * 1024;

  /** Maximum compressed size of one partition in a fetch response. */
  private static final int MAX_PARTITION_FETCH_BYTES = 64 * 1024;

  /** Size of the socket buffer, where the next response waits. */
  private static final int RECEIVE_BUFFER_BYTES = 256 * 1024;

  private static final int MAX_POLL_RECORDS = 200;

  private static final int PARTITION_DISCOVERY_INTERVAL_MS = 30_000;

  private final KafkaSource<KafkaRecord> kafka;
  private final Properties consumer;

  private WebhookSource(KafkaSource<KafkaRecord> kafka, Properties consumer) {
    this.kafka = kafka;
    this.consumer = consumer;
  }

  public static WebhookSource of(JobConfig.Kafka settings) {
    Properties consumer = new Properties();
    settings.clientProperties().properties().forEach((key, value) -> set(consumer, key, value));
    set(consumer, ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, settings.bootstrapServers());
    set(
        consumer,
        ConsumerConfig.GROUP_ID_CONFIG,
        settings.prefix().orElse("") + settings.groupId());
    set(consumer, KafkaSourceOptions.CLIENT_ID_PREFIX.key(), settings.groupId());
    set(consumer, ConsumerConfig.FETCH_MAX_BYTES_CONFIG, MAX_FETCH_BYTES);
    set(consumer, ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, MAX_PARTITION_FETCH_BYTES);
    set(consumer, ConsumerConfig.RECEIVE_BUFFER_CONFIG, RECEIVE_BUFFER_BYTES);
    set(consumer, ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_POLL_RECORDS);
    set(consumer, ConsumerConfig.METADATA_MAX_AGE_CONFIG, KafkaAccess.METADATA_MAX_AGE_MILLIS);
    set(
        consumer,
        KafkaSourceOptions.PARTITION_DISCOVERY_INTERVAL_MS.key(),
        PARTITION_DISCOVERY_INTERVAL_MS);
    KafkaSource<KafkaRecord> kafka =
        KafkaSource.<KafkaRecord>builder()
            .setTopics(settings.topic())
            .setStartingOffsets(new BeginningOffsets())
            .setDeserializer(new KafkaRecordDeserializer())
            .setProperties(consumer)
            .build();
    // The connector's builder sets these properties for its own readers. Ours are created in
    // createReader, so they must be set here too.
    set(consumer, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    set(consumer, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    String bytesDeserializer = ByteArrayDeserializer.class.getName();
    set(consumer, ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, bytesDeserializer);
    set(consumer, ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, bytesDeserializer);
    return new WebhookSource(kafka, consumer);
  }

  /** Returns a factory for the inspector that {@link TopicGuard} uses. */
  public static TopicInspector.Factory inspector(JobConfig.Kafka settings) {
    String bootstrapServers = settings.bootstrapServers();
    KafkaAccess access = settings.clientProperties();
    String topic = settings.topic();
    return () -> new KafkaTopicInspector(bootstrapServers, access, topic);
  }

  @Override
  @SuppressWarnings("try") // the reader's inherited close() is declared to throw Exception
  public SourceReader<KafkaRecord, KafkaPartitionSplit> createReader(SourceReaderContext context) {
    KafkaSourceReaderMetrics metrics = new KafkaSourceReaderMetrics(context.metricGroup());
    FutureCompletingBlockingQueue<RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>>> queue =
        new FutureCompletingBlockingQueue<>(1);
    Configuration options = new Configuration();
    consumer
        .stringPropertyNames()
        .forEach(key -> options.setString(key, consumer.getProperty(key)));
    return new KafkaSourceReader<>(
        queue,
        new KafkaSourceFetcherManager(
            queue, () -> new SingleFetchSplitReader(consumer, context, metrics), finished -> {}) {
          /**
           * Commits the offsets and wakes the fetcher. Otherwise the commit would have to wait for
           * the current poll, which takes 10 s on an idle topic.
           */
          @Override
          public void commitOffsets(
              Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            super.commitOffsets(offsets, callback);
            fetchers.values().forEach(fetcher -> fetcher.getSplitReader().wakeUp());
          }
        },
        new KafkaRecordEmitter<>(new KafkaRecordDeserializer()),
        options,
        context,
        metrics) {
      private @Nullable ReaderOutput<KafkaRecord> idleOutput;

      /** A subtask without a partition must not hold back the watermark. */
      @Override
      public InputStatus pollNext(ReaderOutput<KafkaRecord> output) throws Exception {
        if (getNumberOfCurrentlyAssignedSplits() == 0) {
          idleOutput = output;
          output.markIdle();
        }
        return super.pollNext(output);
      }

      @Override
      public void addSplits(List<KafkaPartitionSplit> splits) {
        if (idleOutput != null && !splits.isEmpty()) {
          idleOutput.markActive();
          idleOutput = null;
        }
        super.addSplits(splits);
      }
    };
  }

  @Override
  public Boundedness getBoundedness() {
    return kafka.getBoundedness();
  }

  @Override
  public SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> createEnumerator(
      SplitEnumeratorContext<KafkaPartitionSplit> context) {
    return kafka.createEnumerator(context);
  }

  @Override
  public SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> restoreEnumerator(
      SplitEnumeratorContext<KafkaPartitionSplit> context, KafkaSourceEnumState state)
      throws IOException {
    return kafka.restoreEnumerator(context, state);
  }

  @Override
  public SimpleVersionedSerializer<KafkaPartitionSplit> getSplitSerializer() {
    return kafka.getSplitSerializer();
  }

  @Override
  public SimpleVersionedSerializer<KafkaSourceEnumState> getEnumeratorCheckpointSerializer() {
    return kafka.getEnumeratorCheckpointSerializer();
  }

  @Override
  public TypeInformation<KafkaRecord> getProducedType() {
    return kafka.getProducedType();
  }

  private static void set(Properties properties, String key, Object value) {
    properties.setProperty(key, value.toString());
  }
}
