package dev.hookline.jobs.source;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.hookline.config.KafkaAccess;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the topic's metadata with Kafka's admin client. */
final class KafkaTopicInspector implements TopicInspector {
  private static final int REQUEST_TIMEOUT_MS = 5_000;
  private static final int API_TIMEOUT_MS = 10_000;

  private final Map<String, Object> settings;
  private final Admin admin;
  private final String topic;

  KafkaTopicInspector(String bootstrapServers, KafkaAccess access, String topic) {
    this.topic = topic;
    this.settings = settings(bootstrapServers, access);
    this.admin = Admin.create(settings);
  }

  private static Map<String, Object> settings(String bootstrapServers, KafkaAccess access) {
    Map<String, Object> settings = new HashMap<>(access.properties());
    settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
    settings.put(AdminClientConfig.CLIENT_ID_CONFIG, "hookline-job-topic-guard");
    settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
    settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS);
    settings.put(AdminClientConfig.METADATA_MAX_AGE_CONFIG, KafkaAccess.METADATA_MAX_AGE_MILLIS);
    return settings;
  }

  @Override
  public TopicState describe(Duration timeout) {
    return request(new Deadline(timeout), true);
  }

  @Override
  public TopicState describeId(Duration timeout) {
    return request(new Deadline(timeout), false);
  }

  @Override
  public TopicState describeThroughReplicas(Duration timeout) {
    TopicState state = describe(timeout);
    if (!(state instanceof Present live)) {
      return state;
    }
    try {
      Map<Integer, OffsetRange> ranges = new HashMap<>(live.partitions());
      ReplicaEnds.read(settings, topic, timeout)
          .forEach(
              (partition, end) ->
                  ranges.compute(
                      partition,
                      (key, range) -> new OffsetRange(range == null ? 0 : range.beginning(), end)));
      return new Present(live.id(), ranges, live.oldestRecordAge());
    } catch (KafkaException e) {
      return new Unknown(e.toString());
    }
  }

  @Override
  public void close() {
    admin.close(Duration.ofSeconds(1));
  }

  private TopicState request(Deadline deadline, boolean withOffsets) {
    try {
      TopicDescription description =
          deadline.get(admin.describeTopics(List.of(topic)).topicNameValues().get(topic));
      String id = description.topicId().toString();
      return withOffsets
          ? new Present(
              id, offsetRanges(description, deadline), oldestRecordAge(description, deadline))
          : new Present(id, Map.of(), null);
    } catch (ExecutionException e) {
      return e.getCause() instanceof UnknownTopicOrPartitionException
          ? new Absent()
          : new Unknown(String.valueOf(e.getCause()));
    } catch (TimeoutException e) {
      return new Unknown("no response within " + deadline.timeout.toMillis() + " ms");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Unknown("interrupted");
    }
  }

  private Map<Integer, OffsetRange> offsetRanges(TopicDescription description, Deadline deadline)
      throws ExecutionException, TimeoutException, InterruptedException {
    var beginnings = listOffsets(description, OffsetSpec.earliest(), deadline);
    var ends = listOffsets(description, OffsetSpec.latest(), deadline);
    Map<Integer, OffsetRange> offsetRanges = new HashMap<>();
    beginnings.forEach(
        (key, beginning) ->
            offsetRanges.put(
                key.partition(), new OffsetRange(beginning.offset(), ends.get(key).offset())));
    return offsetRanges;
  }

  private Duration oldestRecordAge(TopicDescription description, Deadline deadline)
      throws ExecutionException, TimeoutException, InterruptedException {
    long now = System.currentTimeMillis();
    return Duration.ofMillis(
        listOffsets(description, OffsetSpec.forTimestamp(0), deadline).values().stream()
            .filter(first -> first.offset() >= 0)
            .mapToLong(first -> now - first.timestamp())
            .max()
            .orElse(0));
  }

  private Map<TopicPartition, ListOffsetsResultInfo> listOffsets(
      TopicDescription description, OffsetSpec spec, Deadline deadline)
      throws ExecutionException, TimeoutException, InterruptedException {
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    for (TopicPartitionInfo partition : description.partitions()) {
      request.put(new TopicPartition(topic, partition.partition()), spec);
    }
    return deadline.get(admin.listOffsets(request).all());
  }

  /** One timeout for several calls. */
  private static final class Deadline {
    private final Duration timeout;
    private final long end;

    Deadline(Duration timeout) {
      this.timeout = timeout;
      this.end = System.nanoTime() + timeout.toNanos();
    }

    <T> T get(KafkaFuture<T> future)
        throws ExecutionException, TimeoutException, InterruptedException {
      return future.get(Math.max(0, (end - System.nanoTime()) / 1_000_000), MILLISECONDS);
    }
  }
}
