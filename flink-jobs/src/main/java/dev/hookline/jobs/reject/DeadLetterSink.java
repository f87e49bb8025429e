package dev.hookline.jobs.reject;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.KafkaAccess;
import dev.hookline.contract.Headers;
import dev.hookline.contract.Topics;
import dev.hookline.jobs.JobConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes rejected records to the dead-letter topic, with the reason in headers. */
public final class DeadLetterSink {
  private static final Logger LOG = LoggerFactory.getLogger(DeadLetterSink.class);
  private static final int MAX_UNCONFIRMED = 1_000;
  private static final int DELIVERY_TIMEOUT_MS = 60_000;
  private static final int REQUEST_TIMEOUT_MS = 20_000;

  private DeadLetterSink() {}

  /**
   * Returns the topic's sink. A checkpoint completes only after the brokers have acknowledged every
   * reject. If a write times out, the job fails and reads the record again.
   */
  public static Sink<Reject> sink(JobConfig.Kafka kafka) {
    Properties properties = producerProperties(kafka);
    String prefix = kafka.prefix().orElse("");
    return context -> new Writer(properties, prefix);
  }

  static Properties producerProperties(JobConfig.Kafka kafka) {
    Properties producer = new Properties();
    producer.putAll(kafka.clientProperties().properties());
    producer.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, kafka.bootstrapServers());
    // The idempotent producer can lose records after the Kafka cluster is replaced (ADR 0002).
    producer.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
    producer.put(ProducerConfig.ACKS_CONFIG, "all");
    producer.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
    producer.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, (int) kafka.maxRecordSize().bytes());
    producer.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
    producer.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
    producer.put(ProducerConfig.METADATA_MAX_AGE_CONFIG, KafkaAccess.METADATA_MAX_AGE_MILLIS);
    return producer;
  }

  /**
   * Writes dead letters, and skips any that is too large for Kafka. The reject still gets its row
   * in {@code rejected_events}. The connector's own sink is not used, because it would fail the job
   * on that record again after every restart.
   */
  private static final class Writer implements SinkWriter<Reject> {
    private final String prefix;
    private final KafkaProducer<byte[], byte[]> producer;
    private final List<Sent> unconfirmed = new ArrayList<>();

    private record Sent(String origin, Future<?> result) {}

    Writer(Properties properties, String prefix) {
      this.prefix = prefix;
      producer =
          new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public void write(Reject reject, Context context) throws IOException, InterruptedException {
      Future<?> result = producer.send(serialize(reject));
      unconfirmed.add(new Sent(reject.origin(), result));
      // Check a result that is already done at once. If no broker is reachable, every send blocks
      // for max.block.ms and then returns a failed result.
      if (result.isDone() || unconfirmed.size() == MAX_UNCONFIRMED) {
        flush(/* endOfInput= */ false);
      }
    }

    @Override
    public void flush(boolean endOfInput) throws IOException, InterruptedException {
      for (Sent sent : unconfirmed) {
        try {
          sent.result().get(); // delivery.timeout.ms bounds the wait
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof RecordTooLargeException)) {
            throw new IOException("Kafka did not confirm the dead letter of " + sent.origin(), e);
          }
          LOG.warn("{} is too large for a dead letter; see 'hookline rejects'", sent.origin());
        }
      }
      unconfirmed.clear();
    }

    @Override
    public void close() {
      producer.close(Duration.ZERO);
    }

    /** Copies the original record, and adds headers for reason, detail and origin. */
    private ProducerRecord<byte[], byte[]> serialize(Reject reject) {
      RecordHeaders headers = new RecordHeaders();
      reject.wire().headers().forEach(headers::add);
      headers.add(Headers.REJECT_REASON, reject.reason().wireName().getBytes(UTF_8));
      headers.add(Headers.REJECT_DETAIL, reject.detail().getBytes(UTF_8));
      headers.add(Headers.REJECT_ORIGIN, (prefix + reject.origin()).getBytes(UTF_8));
      return new ProducerRecord<>(
          prefix + Topics.WEBHOOK_EVENTS_DLQ,
          null,
          null,
          reject.wire().key(),
          reject.wire().value(),
          headers);
    }
  }
}
