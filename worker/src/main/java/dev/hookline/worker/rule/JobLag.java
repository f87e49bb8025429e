package dev.hookline.worker.rule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.contract.Topics;
import dev.hookline.outbox.Outbox;
import dev.hookline.schema.AnalystClient;
import dev.hookline.worker.WorkerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds a recent time up to which every accepted event is in the views. It follows a mark through
 * the pipeline: the outbox has no event → the job has read Kafka up to there → two more
 * checkpoints, so the rows are written → every view was refreshed after that. Not thread-safe.
 */
final class JobLag implements AutoCloseable {
  /** A mark that took longer says too little about the present. */
  private static final Duration LONGEST = Duration.ofMinutes(3);

  private static final int LIMIT_MILLIS = 5_000;
  private static final int CHECKPOINTS = 2;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The engine notes the start of a refresh, in whole seconds. */
  private static final String REFRESHES =
      """
      SELECT toUnixTimestamp(now()) AS now, min(ifNull(toUnixTimestamp(last_success_time), 0)) AS oldest
      FROM system.view_refreshes WHERE database = currentDatabase()
      """;

  private final WorkerConfig config;
  private final Outbox outbox;
  private final AnalystClient clickhouse;
  private Admin kafka;
  private Mark mark;
  private String waitsFor = "the first check";

  private static final class Mark {
    final Instant at = Instant.now();
    final Set<Long> checkpoints = new HashSet<>();
    Map<TopicPartition, Long> ends;
    long writtenAt;
  }

  JobLag(WorkerConfig config, Outbox outbox, AnalystClient clickhouse) {
    this.config = config;
    this.outbox = outbox;
    this.clickhouse = clickhouse;
  }

  /**
   * Moves the mark on. Returns its time once it has passed every step, and then starts a new one.
   */
  Optional<Instant> check() throws InterruptedException {
    if (mark == null || mark.at.plus(LONGEST).isBefore(Instant.now())) {
      mark = new Mark();
    }
    try {
      if (isInKafka() && isRead() && isWritten() && isRefreshed()) {
        Instant complete = mark.at;
        mark = null;
        return Optional.of(complete);
      }
    } catch (IOException e) {
      waitsFor = "Flink at " + config.flink() + " to answer";
    } catch (ExecutionException | KafkaException e) {
      waitsFor = "Kafka to answer";
    }
    return Optional.empty();
  }

  /** The step that the mark has not passed. */
  String waitsFor() {
    return waitsFor;
  }

  private boolean isInKafka() throws ExecutionException, InterruptedException {
    waitsFor = "events in the outbox to reach Kafka";
    if (mark.ends == null && !outbox.hasEvents()) {
      Map<TopicPartition, Long> ends = offsets(OffsetSpec.latest());
      offsets(OffsetSpec.earliest()).forEach(ends::remove); // empty partitions
      mark.ends = ends;
    }
    return mark.ends != null;
  }

  private Map<TopicPartition, Long> offsets(OffsetSpec which)
      throws ExecutionException, InterruptedException {
    if (kafka == null) {
      Map<String, Object> settings = config.kafka().access();
      settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, LIMIT_MILLIS);
      settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, LIMIT_MILLIS);
      kafka = Admin.create(settings);
    }
    String topic = Topics.WEBHOOK_EVENTS;
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    kafka
        .describeTopics(List.of(topic))
        .allTopicNames()
        .get()
        .get(topic)
        .partitions()
        .forEach(partition -> wanted.put(new TopicPartition(topic, partition.partition()), which));
    Map<TopicPartition, Long> offsets = new HashMap<>();
    kafka
        .listOffsets(wanted)
        .all()
        .get()
        .forEach((partition, found) -> offsets.put(partition, found.offset()));
    return offsets;
  }

  private boolean isRead() throws ExecutionException, InterruptedException {
    waitsFor = "the job to read Kafka";
    var committed =
        kafka
            .listConsumerGroupOffsets(config.kafka().jobGroupId())
            .partitionsToOffsetAndMetadata()
            .get();
    return mark.ends.entrySet().stream()
        .allMatch(
            end ->
                committed.get(end.getKey()) != null
                    && committed.get(end.getKey()).offset() >= end.getValue());
  }

  /** The sink holds the next checkpoint back until it has written the rows of the last one. */
  private boolean isWritten() throws IOException {
    waitsFor = "checkpoints of the job";
    String job = flink("/jobs/overview").at("/jobs/0/jid").asText();
    JsonNode latest = flink("/jobs/" + job + "/checkpoints").at("/latest/completed/id");
    if (latest.isNumber()) {
      mark.checkpoints.add(latest.asLong());
    }
    return mark.checkpoints.size() > CHECKPOINTS;
  }

  private JsonNode flink(String path) throws IOException {
    var connection = URI.create(config.flink() + path).toURL().openConnection();
    connection.setConnectTimeout(LIMIT_MILLIS);
    connection.setReadTimeout(LIMIT_MILLIS);
    try (InputStream in = connection.getInputStream()) {
      return JSON.readTree(in.readNBytes(4 << 20));
    }
  }

  private boolean isRefreshed() {
    waitsFor = "ClickHouse to refresh the views";
    JsonNode views = clickhouse.query(REFRESHES, Map.of()).at("/data/0");
    if (mark.writtenAt == 0) {
      mark.writtenAt = views.path("now").asLong();
    }
    return views.path("oldest").asLong() > mark.writtenAt;
  }

  @Override
  public void close() {
    if (kafka != null) {
      kafka.close(Duration.ZERO);
    }
  }
}
