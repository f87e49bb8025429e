package dev.hookline.clients.kafka;

import dev.hookline.clients.HooklineException;
import dev.hookline.contract.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topic of accepted deliveries and the job's committed offsets. Every method throws
 * {@link HooklineException} when Kafka does not respond. Not thread-safe.
 */
public final class WebhookLog implements AutoCloseable {

  /** The consumer group under which the job commits its offsets with every checkpoint. */
  public static final String JOB_GROUP = "hookline-job";

  private static final String TOPIC = Topics.WEBHOOK_EVENTS;

  /** A read fails if it receives no record for this long. */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);

  /** A larger record is still fetched, alone. */
  private static final int FETCH_BYTES = 4 << 20;

  private final String servers;
  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Map<String, Object> adminSettings;
  private @Nullable Admin admin;

  /** Opens a consumer. */
  public WebhookLog(KafkaConfig kafka) {
    this.servers = kafka.bootstrapServers();
    this.adminSettings = kafka.clientSettings();
    Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
    // for committed() alone: the client assigns its partitions itself and joins no group
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, kafka.jobGroupId());
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    // an offset that retention has removed must be reported, not skipped
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
    settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, FETCH_BYTES);
    this.consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  /**
   * How far the job is behind, by the offsets of its newest checkpoint.
   *
   * @param records how many records no checkpoint covers
   * @param age the age of the oldest such record; zero when there is none
   */
  public record Lag(long records, Duration age) {}

  /** Returns the topic's id and current offset ranges. */
  public OffsetRanges now() {
    Map<Integer, OffsetRanges.Range> ranges = ranges();
    return new OffsetRanges(topicId(), ranges);
  }

  private String topicId() {
    var topics = request(client -> client.describeTopics(List.of(TOPIC)).allTopicNames());
    return Objects.requireNonNull(topics.get(TOPIC)).topicId().toString();
  }

  /** The client's default.api.timeout.ms bounds the wait. */
  private <T> T request(Function<Admin, KafkaFuture<T>> call) {
    try {
      if (admin == null) {
        admin = Admin.create(adminSettings);
      }
      return call.apply(admin).get();
    } catch (ExecutionException e) {
      throw noResponse(new KafkaException(e.getMessage(), e));
    } catch (KafkaException e) {
      throw noResponse(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted", e);
    }
  }

  private Map<Integer, OffsetRanges.Range> ranges() {
    try {
      Collection<TopicPartition> partitions = partitions();
      Map<TopicPartition, Long> from = consumer.beginningOffsets(partitions);
      Map<TopicPartition, Long> to = consumer.endOffsets(partitions);
      Map<Integer, OffsetRanges.Range> ranges = new TreeMap<>();
      for (TopicPartition partition : partitions) {
        ranges.put(
            partition.partition(), new OffsetRanges.Range(from.get(partition), to.get(partition)));
      }
      return ranges;
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  /**
   * Returns the topic's current offset ranges, from each partition's first record at or after a
   * time.
   */
  public OffsetRanges since(Instant time) {
    OffsetRanges whole = now();
    Map<Integer, OffsetRanges.Range> ranges = new TreeMap<>(whole.ranges());
    Map<TopicPartition, Long> times = new HashMap<>();
    ranges
        .keySet()
        .forEach(
            partition ->
                times.put(new TopicPartition(TOPIC, partition), Math.max(0, time.toEpochMilli())));
    try {
      var firsts = consumer.offsetsForTimes(times);
      ranges.replaceAll(
          (partition, all) -> {
            var first = firsts.get(new TopicPartition(TOPIC, partition));
            return new OffsetRanges.Range(
                first == null ? all.to() : Math.min(first.offset(), all.to()), all.to());
          });
      return new OffsetRanges(whole.topicId(), ranges);
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  /** Returns the job's committed offset for each partition. */
  public Map<Integer, Long> committed() {
    try {
      Map<Integer, Long> offsets = new TreeMap<>();
      consumer
          .committed(Set.copyOf(partitions()))
          .forEach(
              (partition, offset) -> {
                if (offset != null) {
                  offsets.put(partition.partition(), offset.offset());
                }
              });
      return offsets;
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  /** Sets the committed offsets of the stopped job to the first record of each partition. */
  public void rewindJob() {
    Map<TopicPartition, OffsetAndMetadata> first = new HashMap<>();
    ranges()
        .forEach(
            (partition, range) ->
                first.put(
                    new TopicPartition(TOPIC, partition), new OffsetAndMetadata(range.from())));
    try {
      consumer.commitSync(first);
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  /** Returns the timestamp of the first record of each partition that has a record. */
  public Map<Integer, Instant> firstTimes() {
    Map<TopicPartition, Long> always = new HashMap<>();
    Map<Integer, Instant> times = new TreeMap<>();
    try {
      partitions().forEach(partition -> always.put(partition, 0L));
      consumer
          .offsetsForTimes(always)
          .forEach(
              (partition, first) -> {
                if (first != null) {
                  times.put(partition.partition(), Instant.ofEpochMilli(first.timestamp()));
                }
              });
      return times;
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  /** Measures how far the job is behind. */
  public Lag lag() {
    Map<Integer, Long> committed = committed();
    long records = 0;
    Instant now = Instant.now();
    Instant oldest = now;
    for (Map.Entry<Integer, OffsetRanges.Range> entry : ranges().entrySet()) {
      OffsetRanges.Range range = entry.getValue();
      long next = Math.max(range.from(), committed.getOrDefault(entry.getKey(), range.from()));
      if (next < range.to()) {
        records += range.to() - next;
        Instant written = timeOf(new TopicPartition(TOPIC, entry.getKey()), next).orElse(now);
        oldest = written.isBefore(oldest) ? written : oldest;
      }
    }
    return new Lag(records, Duration.between(oldest, now));
  }

  private Optional<Instant> timeOf(TopicPartition partition, long offset) {
    try {
      consumer.assign(List.of(partition));
      consumer.seek(partition, offset);
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
        return Optional.of(Instant.ofEpochMilli(record.timestamp()));
      }
      return Optional.empty();
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  private Collection<TopicPartition> partitions() {
    List<PartitionInfo> infos = consumer.partitionsFor(TOPIC);
    if (infos == null || infos.isEmpty()) {
      throw HooklineException.error(
          "Kafka at " + servers + " has no topic " + TOPIC + ": run 'hookline migrate' first");
    }
    return infos.stream().map(info -> new TopicPartition(TOPIC, info.partition())).toList();
  }

  /**
   * Reads all records in the offset ranges.
   *
   * @param progress gets the number of records read so far, from time to time
   */
  public void read(
      OffsetRanges offsets, Consumer<ConsumerRecord<byte[], byte[]>> each, LongConsumer progress) {
    Map<TopicPartition, Long> ends =
        offsets.ranges().entrySet().stream()
            .filter(entry -> entry.getValue().to() > entry.getValue().from())
            .collect(
                Collectors.toMap(
                    entry -> new TopicPartition(TOPIC, entry.getKey()),
                    entry -> entry.getValue().to()));
    try {
      consumer.assign(ends.keySet());
      consumer.resume(ends.keySet()); // an earlier read has paused them
      ends.keySet().forEach(p -> consumer.seek(p, offsets.ranges().get(p.partition()).from()));
      pollUntil(ends, offsets, each, progress);
    } catch (OffsetOutOfRangeException e) {
      throw HooklineException.error(
          "retention removed records while they were read: run it again (" + e.getMessage() + ")",
          e);
    } catch (KafkaException e) {
      throw noResponse(e);
    }
  }

  private void pollUntil(
      Map<TopicPartition, Long> ends,
      OffsetRanges offsets,
      Consumer<ConsumerRecord<byte[], byte[]>> each,
      LongConsumer progress) {
    long read = 0;
    long lastProgressNanos = System.nanoTime();
    Map<TopicPartition, Long> left = new LinkedHashMap<>(ends);
    while (!left.isEmpty()) {
      long before = position(left.keySet());
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
        if (offsets.contains(record.partition(), record.offset())) {
          each.accept(record);
          read++;
        }
      }
      if (position(left.keySet()) > before) {
        lastProgressNanos = System.nanoTime();
        progress.accept(read);
      } else if (System.nanoTime() - lastProgressNanos > STALL_TIMEOUT.toNanos()) {
        throw HooklineException.error(
            "Kafka at " + servers + " sent no record of " + TOPIC + " within " + STALL_TIMEOUT);
      }
      // position() is past the end also where the last offsets hold no record
      left.entrySet().removeIf(entry -> consumer.position(entry.getKey()) >= entry.getValue());
      consumer.pause(ends.keySet().stream().filter(p -> !left.containsKey(p)).toList());
    }
  }

  private long position(Collection<TopicPartition> partitions) {
    return partitions.stream().mapToLong(consumer::position).sum();
  }

  private HooklineException noResponse(KafkaException e) {
    return HooklineException.error(
        "Kafka at " + servers + " does not respond: " + e.getMessage(), e);
  }

  @Override
  public void close() {
    if (admin != null) {
      admin.close(Duration.ofSeconds(1));
    }
    consumer.close(CloseOptions.timeout(Duration.ofSeconds(5)));
  }
}
