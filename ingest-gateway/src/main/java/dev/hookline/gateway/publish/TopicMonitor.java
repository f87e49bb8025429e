package dev.hookline.gateway.publish;

import dev.hookline.config.Periodic;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.limit.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks every two seconds whether Kafka is reachable, and reads the {@linkplain LogState id of the
 * log}. The checks run in the background, so requests never wait for one.
 *
 * <p>An id that has not been confirmed for 10 s counts as unknown, because the topic may have lost
 * records in the meantime. While the id is unknown, events are published without a claim.
 */
public final class TopicMonitor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TopicMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration TOPIC_ID_TTL = Duration.ofSeconds(10);

  private final String bootstrapServers;
  private final String topic;
  private final Admin admin;
  private final ScheduledExecutorService scheduler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("topic-monitor").daemon().factory());
  private final CompletableFuture<Boolean> firstCheck = new CompletableFuture<>();
  private LogState log = LogState.UNKNOWN;
  private volatile CheckResult lastCheck =
      new CheckResult("", 0, Optional.of("Kafka has not been checked yet"));

  /** Starts the checks. */
  public TopicMonitor(GatewayConfig.Kafka kafka) {
    this.bootstrapServers = kafka.bootstrapServers();
    this.topic = kafka.topic();
    this.admin = Admin.create(settings(kafka));
    Periodic.schedule(scheduler, INTERVAL, this::check);
  }

  static Map<String, Object> settings(GatewayConfig.Kafka kafka) {
    Map<String, Object> settings = KafkaEventPublisher.sharedSettings(kafka);
    settings.put(AdminClientConfig.CLIENT_ID_CONFIG, "hookline-gateway-watch");
    settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
    settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
    return settings;
  }

  /** Waits for the first check, at most for the timeout. */
  public void awaitFirstCheck(Duration timeout) {
    if (!Deadline.in(timeout).limit(firstCheck, false).join()) {
      LOG.warn("Kafka did not respond within {} ms", timeout.toMillis());
    }
  }

  /**
   * Returns an id that changes if the topic is recreated, or may have lost the end of a partition.
   *
   * @return empty if it is unknown or was not confirmed recently
   */
  public Optional<String> logId() {
    return lastCheck.idAt(System.nanoTime());
  }

  /** Returns why Kafka is unavailable; empty if the last check reached the topic. */
  public Optional<String> error() {
    return lastCheck.error();
  }

  private void check() {
    CheckResult previous = lastCheck;
    try {
      TopicDescription description =
          await(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic);
      lastCheck = readLog(description, previous);
    } catch (ExecutionException e) {
      boolean missing = e.getCause() instanceof UnknownTopicOrPartitionException;
      lastCheck = missing ? topicMissing() : previous.withError(unreachable(e.getCause()));
    } catch (TimeoutException | RuntimeException e) {
      lastCheck = previous.withError(unreachable(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!lastCheck.error().equals(previous.error())) {
      LOG.info("Kafka: {}", lastCheck.error().orElse("the topic is reachable"));
    }
    firstCheck.complete(true);
  }

  /** If a leader does not respond, the id is not confirmed, but the topic counts as reachable. */
  private CheckResult readLog(TopicDescription description, CheckResult previous)
      throws InterruptedException {
    Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
    description
        .partitions()
        .forEach(
            info -> ends.put(new TopicPartition(topic, info.partition()), OffsetSpec.latest()));
    Map<Integer, LogState.Partition> partitions = new HashMap<>();
    try {
      await(admin.listOffsets(ends).all())
          .forEach(
              (partition, end) ->
                  partitions.put(
                      partition.partition(),
                      new LogState.Partition(end.leaderEpoch().orElse(0), end.offset())));
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("cannot read the end offsets of topic {}: {}", topic, e.toString());
      return new CheckResult(previous.id(), previous.atNanos(), Optional.empty());
    }
    log = log.next(description.topicId().toString(), partitions);
    if (!previous.id().isEmpty() && !previous.id().equals(log.id())) {
      LOG.info("topic {} was recreated or has a new leader; its earlier claims are ignored", topic);
    }
    return new CheckResult(log.id(), System.nanoTime(), Optional.empty());
  }

  private static <T> T await(Future<T> response)
      throws ExecutionException, InterruptedException, TimeoutException {
    return response.get(2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private String unreachable(Throwable error) {
    if (error instanceof AuthorizationException) {
      return "%s denies Describe on the topic %s; check kafka.prefix, or add the ACL for the user of kafka.clientProperties"
          .formatted(bootstrapServers, topic);
    }
    return bootstrapServers + " is unreachable (" + error.getMessage() + ")";
  }

  private CheckResult topicMissing() {
    String error =
        "topic "
            + topic
            + " does not exist; run 'hookline migrate', or the service 'migrations' of docker-compose";
    return new CheckResult("", 0, Optional.of(error));
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
    admin.close(Duration.ofSeconds(1));
  }

  /** The result of the last check. The id was last confirmed at {@code atNanos}. */
  record CheckResult(String id, long atNanos, Optional<String> error) {
    Optional<String> idAt(long nowNanos) {
      boolean isStale = nowNanos - atNanos > TOPIC_ID_TTL.toNanos();
      return id.isEmpty() || isStale ? Optional.empty() : Optional.of(id);
    }

    CheckResult withError(String newError) {
      return new CheckResult(id, atNanos, Optional.of(newError));
    }
  }
}
