package dev.hookline.gateway.publish;

import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.contract.WireRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.limit.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes records to Kafka with acks=all. The producer's {@code send} may block for up to
 * max.block.ms while it waits for metadata or buffer space, and it compresses the record. So the
 * caller's thread sends only a small record while both are at hand, and separate threads any other.
 */
public final class KafkaEventPublisher implements EventPublisher {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaEventPublisher.class);

  private static final int SENDER_THREADS = 4;

  /**
   * The maximum number of records that wait for a sender thread. Batch elements occupy at most
   * 2,000 of these places, which leaves the rest for single events.
   */
  private static final int QUEUE_CAPACITY = 3_000;

  private static final int BATCH_BYTES = 64 * 1024;

  private static final Duration CLOCK_ERROR_TTL = Duration.ofSeconds(30);

  /** How long the partitions are known after a sender thread has fetched them. */
  private static final Duration PARTITIONS_TTL = Duration.ofSeconds(1);

  private record Partitions(List<PartitionInfo> list, Deadline expiry) {}

  private record ClockError(String message, Deadline expiry) {}

  private final KafkaProducer<byte[], byte[]> producer;
  private final String topic;
  private final ThreadPoolExecutor senders;
  private final Metric freeBytes;
  private final long minFreeBytes;
  private volatile Partitions partitions = new Partitions(List.of(), Deadline.in(Duration.ZERO));
  private volatile Optional<ClockError> lastClockError = Optional.empty();

  /**
   * Creates a publisher, which connects in the background.
   *
   * @throws org.apache.kafka.common.KafkaException if no bootstrap server has a valid address
   */
  public KafkaEventPublisher(GatewayConfig.Kafka kafka, PublishTimeouts timeouts) {
    this.topic = kafka.topic();
    this.producer =
        new KafkaProducer<>(
            settings(kafka, timeouts), new ByteArraySerializer(), new ByteArraySerializer());
    this.freeBytes =
        producer.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("buffer-available-bytes"))
            .findAny()
            .orElseThrow();
    this.minFreeBytes = kafka.buffer().bytes() / 2;
    this.senders =
        new ThreadPoolExecutor(
            SENDER_THREADS,
            SENDER_THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE_CAPACITY),
            task -> new Thread(task, "kafka-send"));
  }

  /**
   * Fetches the topic's metadata, so that the first delivery does not wait for it.
   *
   * @param timeout how long to retry; the last attempt may take up to max.block.ms longer
   * @return whether Kafka returned the metadata
   */
  public boolean warmUp(Duration timeout) {
    Deadline deadline = Deadline.in(timeout);
    while (true) {
      try {
        producer.partitionsFor(topic);
        return true;
      } catch (KafkaException e) {
        if (deadline.hasPassed()) {
          LOG.warn("Kafka returned no metadata for topic {}: {}", topic, e.toString());
          return false;
        }
      }
    }
  }

  /** Returns the properties that the producer and the admin client share, in a new map. */
  static Map<String, Object> sharedSettings(GatewayConfig.Kafka kafka) {
    Map<String, Object> settings = new HashMap<>(kafka.clientProperties().properties());
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, kafka.bootstrapServers());
    // A partition leader that is cut off from its cluster does not know that it has been replaced.
    // With the default, a client would keep using the stale metadata for 5 minutes.
    settings.put(CommonClientConfigs.METADATA_MAX_AGE_CONFIG, 5_000L);
    // A client without an open connection tries one broker at a time. With the defaults, each
    // attempt to reach a broker whose host has disappeared takes 10 to 30 s.
    settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 3_000L);
    settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 5_000L);
    return settings;
  }

  /** Returns the producer's properties in a new map. */
  public static Map<String, Object> settings(GatewayConfig.Kafka kafka, PublishTimeouts timeouts) {
    Map<String, Object> settings = sharedSettings(kafka);
    settings.put(ProducerConfig.CLIENT_ID_CONFIG, "hookline-gateway");
    settings.put(ProducerConfig.ACKS_CONFIG, "all");
    // Idempotence is off on purpose. If the Kafka cluster is replaced, the new one reuses old
    // producer ids, and would acknowledge our records as duplicates of another producer's without
    // storing them. The duplicates that retries cause are dropped by the job.
    settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
    // A broker handles one request per connection at a time, and syncs each batch to disk. More
    // in-flight requests would only wait in the socket, whereas records that wait in the producer
    // are combined into fewer and larger batches.
    settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
    // So batches form while a request is in flight, and a lone record need not wait for others.
    settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
    settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, (int) kafka.maxRecordSize().bytes());
    settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, kafka.buffer().bytes());
    settings.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeouts.maxBlock().toMillis());
    settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) timeouts.request().toMillis());
    settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) timeouts.delivery().toMillis());
    return settings;
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
    Deadline deadline = Deadline.in(timeout);
    if (record.body().length <= BATCH_BYTES
        && !partitions.expiry.hasPassed()
        && (double) freeBytes.metricValue() > minFreeBytes) {
      send(record, deadline, outcome, /* mayBlock= */ false);
      return outcome;
    }
    try {
      senders.execute(() -> send(record, deadline, outcome, /* mayBlock= */ true));
    } catch (RejectedExecutionException e) {
      outcome.complete(
          new PublishOutcome.Failed("the send queue is full (" + QUEUE_CAPACITY + " records)"));
    }
    return outcome;
  }

  /**
   * Sends a record and classifies any error. If the callback runs before {@code send} returns, the
   * producer has not accepted the record, so the outcome is {@code Failed}. A later error is {@code
   * Failed} only if it proves that no broker has written the record, and {@code Unknown} otherwise.
   */
  private void send(
      WebhookRecord record,
      Deadline deadline,
      CompletableFuture<PublishOutcome> outcome,
      boolean mayBlock) {
    if (deadline.hasPassed()) {
      outcome.complete(new PublishOutcome.Failed("timed out before the record was sent"));
      return;
    }
    Thread sender = Thread.currentThread();
    try {
      if (mayBlock) {
        partitions = new Partitions(producer.partitionsFor(topic), Deadline.in(PARTITIONS_TTL));
      }
      // The callback needs them for its error message, and must not wait for metadata.
      List<PartitionInfo> leaders = partitions.list;
      // The returned future is not needed, because the callback gets the same result.
      var unused =
          producer.send(
              kafkaRecord(topic, record),
              (metadata, error) ->
                  outcome.complete(
                      outcome(metadata, error, leaders, Thread.currentThread() == sender)));
    } catch (RuntimeException e) {
      outcome.complete(new PublishOutcome.Failed("the producer did not accept the record: " + e));
    } catch (Error e) {
      // For example OutOfMemoryError. The outcome must still be completed, because otherwise the
      // memory reserved for the body would never be released.
      outcome.complete(new PublishOutcome.Unknown("the gateway failed to send the record: " + e));
      throw e;
    }
  }

  private PublishOutcome outcome(
      RecordMetadata metadata,
      Exception error,
      List<PartitionInfo> partitions,
      boolean beforeAccepted) {
    if (error == null) {
      return new PublishOutcome.Confirmed(metadata.partition(), metadata.offset());
    }
    String reason = destination(metadata.partition(), partitions) + ": " + error;
    if (error instanceof InvalidTimestampException) {
      lastClockError = Optional.of(new ClockError(reason, Deadline.in(CLOCK_ERROR_TTL)));
    }
    boolean neverWritten =
        beforeAccepted
            || error instanceof RecordTooLargeException
            || error instanceof InvalidTopicException
            || error instanceof TopicAuthorizationException;
    return neverWritten ? new PublishOutcome.Failed(reason) : new PublishOutcome.Unknown(reason);
  }

  /** Describes a partition and its leader at the time of sending, for an error message. */
  private static String destination(int partition, List<PartitionInfo> partitions) {
    for (PartitionInfo info : partitions) {
      if (info.partition() == partition) {
        Node leader = info.leader();
        return leader == null
            ? "partition %d, which has no leader".formatted(partition)
            : "partition %d on broker %d at %s:%d"
                .formatted(partition, leader.id(), leader.host(), leader.port());
      }
    }
    return "the producer";
  }

  /**
   * Returns the error if a broker has refused a record's timestamp in the last 30 s. This means
   * that the broker's clock and ours disagree, but not which of them is wrong.
   */
  public Optional<String> clockError() {
    return lastClockError.filter(error -> !error.expiry().hasPassed()).map(ClockError::message);
  }

  /** Encodes a delivery as a Kafka record. */
  public static ProducerRecord<byte[], byte[]> kafkaRecord(String topic, WebhookRecord record) {
    WireRecord wire = RecordCodec.encode(record);
    ProducerRecord<byte[], byte[]> message = new ProducerRecord<>(topic, wire.key(), wire.value());
    wire.headers().forEach((name, value) -> message.headers().add(name, value));
    return message;
  }

  @Override
  public void close(Duration timeout) {
    Deadline deadline = Deadline.in(timeout);
    senders.shutdown();
    try {
      senders.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    producer.close(deadline.remaining());
  }
}
