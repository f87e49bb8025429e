package dev.hookline.jobs.reject;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.KafkaAccess;
import dev.hookline.contract.Headers;
import dev.hookline.contract.Topics;
import dev.hookline.jobs.JobConfig;
import java.io.IOException;
import java.util.Properties;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Writes rejected records to the dead-letter topic, with the reason in headers. */
public final class DeadLetters {
  private static final int DELIVERY_TIMEOUT_MS = 60_000;
  private static final int REQUEST_TIMEOUT_MS = 20_000;

  private DeadLetters() {}

  /**
   * Returns the topic's sink. A checkpoint completes only after the brokers have acknowledged every
   * reject. If a write times out, the job fails and reads the record again.
   */
  public static Sink<Reject> sink(JobConfig.Kafka kafka) {
    return new WriterOnly(
        KafkaSink.<Reject>builder()
            .setBootstrapServers(kafka.bootstrapServers())
            .setKafkaProducerConfig(producerProperties(kafka.clientProperties()))
            .setRecordSerializer(new Serializer())
            .setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE)
            .build());
  }

  static Properties producerProperties(KafkaAccess access) {
    Properties producer = new Properties();
    producer.putAll(access.properties());
    producer.put(ProducerConfig.ACKS_CONFIG, "all");
    producer.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
    producer.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Topics.MAX_DLQ_RECORD_BYTES);
    // The largest record must fit. The pool allocates memory only when records need it.
    producer.put(ProducerConfig.BUFFER_MEMORY_CONFIG, Topics.MAX_DLQ_RECORD_BYTES + 1024L * 1024);
    producer.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
    producer.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
    return producer;
  }

  /**
   * The connector's sink without its committer. In this mode the committer has nothing to commit,
   * but logs a warning about its metrics at every checkpoint.
   */
  private record WriterOnly(KafkaSink<Reject> kafka) implements Sink<Reject> {
    @Override
    public SinkWriter<Reject> createWriter(WriterInitContext context) throws IOException {
      return kafka.createWriter(context);
    }
  }

  /** Copies the original record, and adds headers for reason, detail and origin. */
  static final class Serializer implements KafkaRecordSerializationSchema<Reject> {
    private static final long serialVersionUID = 1L;

    @Override
    public ProducerRecord<byte[], byte[]> serialize(
        Reject reject, KafkaSinkContext context, Long timestamp) {
      RecordHeaders headers = new RecordHeaders();
      reject.wire().headers().forEach(headers::add);
      headers.add(Headers.REJECT_REASON, reject.reason().wireName().getBytes(UTF_8));
      headers.add(Headers.REJECT_DETAIL, reject.detail().getBytes(UTF_8));
      headers.add(Headers.REJECT_ORIGIN, reject.origin().getBytes(UTF_8));
      return new ProducerRecord<>(
          Topics.WEBHOOK_EVENTS_DLQ,
          null,
          null,
          reject.wire().key(),
          reject.wire().value(),
          headers);
    }
  }
}
