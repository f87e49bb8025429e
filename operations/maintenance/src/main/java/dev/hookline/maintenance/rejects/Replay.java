package dev.hookline.maintenance.rejects;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.contract.WireRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Appends rejected records to the log again, under their identity. It bypasses the gateway, whose
 * claim would treat them as duplicates. A reject is marked only after Kafka's acknowledgement, so a
 * killed replay causes at most duplicates, which the job drops.
 */
public final class Replay implements AutoCloseable {

  private static final int SEND_TIMEOUT_MILLIS = 30_000;
  private static final int MARK_BATCH_SIZE = 100;

  /**
   * What happened to one reject.
   *
   * @param replayed false if it was refused and keeps its state
   * @param text the message for the user
   */
  public record Result(String id, boolean replayed, String text) {}

  private final RejectTable table;
  private final WebhookLog log;
  private final KafkaProducer<byte[], byte[]> producer;

  /** Opens the clients. The table must be open for writing. */
  public Replay(KafkaConfig kafka, RejectTable table) {
    this.table = table;
    Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
    settings.put(ProducerConfig.ACKS_CONFIG, "all");
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
    settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Topics.MAX_RECORD_BYTES);
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, SEND_TIMEOUT_MILLIS);
    settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, SEND_TIMEOUT_MILLIS);
    producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    log = new WebhookLog(kafka);
  }

  /**
   * Replays the selected rejects, and reports each at once.
   *
   * @throws HooklineException if Kafka or ClickHouse fails; it is safe to run it again
   */
  public void run(RejectFilter filter, Consumer<Result> results) throws InterruptedException {
    List<RejectRow> rejects = table.find(filter);
    Map<String, String> counted = table.countedHashes(filter);
    List<RejectRow> done = new ArrayList<>();
    for (RejectRow reject : rejects) {
      try {
        results.accept(new Result(reject.id(), true, replay(reject, counted)));
        done.add(reject);
      } catch (ReplayPlan.NotReplayableException e) {
        results.accept(new Result(reject.id(), false, "refused: " + e.getMessage()));
      }
      if (done.size() == MARK_BATCH_SIZE) {
        table.mark(done, RejectTable.REPLAYED);
        done.clear();
      }
    }
    table.mark(done, RejectTable.REPLAYED);
  }

  private String replay(RejectRow reject, Map<String, String> counted)
      throws ReplayPlan.NotReplayableException, InterruptedException {
    if (reject.has(RejectReason.WINDOW_EXPIRED)) {
      throw new ReplayPlan.NotReplayableException(
          "it has a row, and a duplicate cannot change its hour; drop it");
    }
    // The job forgets an identity after some time. Then a duplicate would become a second row.
    if (reject.contentHash().equals(counted.get(reject.identity()))) {
      return "already has a row; nothing sent";
    }
    if (reject.has(RejectReason.IDENTITY_CONFLICT) || counted.containsKey(reject.identity())) {
      throw new ReplayPlan.NotReplayableException(
          "another body counts under this identity; drop it");
    }
    // Even if Kafka still has it: an import no longer recognises this reject, and may have sent it.
    if (reject.payloadExpired()) {
      throw new ReplayPlan.NotReplayableException(
          "the worker's payloadRetention has deleted its payload; import the event, or drop it");
    }
    Optional<WireRecord> original = RejectedRecords.find(log, reject);
    WebhookRecord record =
        original.isPresent()
            ? ReplayPlan.ofRecord(original.get(), Instant.now())
            : ReplayPlan.ofRow(reject, table.payload(reject), Instant.now());
    try {
      var sent = producer.send(kafkaRecord(record)).get();
      return "sent %s as %d/%d".formatted(record.identity(), sent.partition(), sent.offset());
    } catch (ExecutionException | KafkaException e) {
      throw HooklineException.error(
          "Kafka did not acknowledge %s (%s): it is safe to run the command again"
              .formatted(reject.id(), e.getMessage()),
          e);
    }
  }

  private static ProducerRecord<byte[], byte[]> kafkaRecord(WebhookRecord record) {
    WireRecord wire = RecordCodec.encode(record);
    var kafkaRecord = new ProducerRecord<>(Topics.WEBHOOK_EVENTS, wire.key(), wire.value());
    wire.headers().forEach(kafkaRecord.headers()::add);
    return kafkaRecord;
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
    log.close();
  }
}
