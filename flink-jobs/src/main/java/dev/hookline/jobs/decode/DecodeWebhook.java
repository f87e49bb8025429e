package dev.hookline.jobs.decode;

import dev.hookline.contract.Headers;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.reject.StorableTime;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import java.util.function.Consumer;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.metrics.Counter;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes and normalizes each Kafka record, and encodes the resulting rows. An invalid record does
 * not fail the job, but is sent unchanged to the side output for rejects. Because it never reaches
 * the deduplication state, it can be replayed later without being dropped as a duplicate.
 */
public final class DecodeWebhook extends ProcessFunction<KafkaRecord, EncodedEvent> {
  private static final long serialVersionUID = 1L;

  /** Metric: records that became events. */
  public static final String DECODED_COUNTER = "decoded_total";

  /** Metric: records that became rejects. */
  public static final String REJECTED_COUNTER = "rejected_total";

  private static final Logger LOG = LoggerFactory.getLogger(DecodeWebhook.class);

  private final Normalizer normalizer;
  private final boolean hourlyActivity;
  private final OutputTag<Reject> rejects;

  private transient EventEncoder encoder;
  private transient Counter decodedTotal;
  private transient Counter rejectedTotal;

  /**
   * Creates the operator.
   *
   * @param hourlyActivity whether events are credited to persons
   * @param rejects the side output for invalid records
   */
  public DecodeWebhook(Normalizer normalizer, boolean hourlyActivity, OutputTag<Reject> rejects) {
    this.normalizer = normalizer;
    this.hourlyActivity = hourlyActivity;
    this.rejects = rejects;
  }

  @Override
  public void open(OpenContext context) {
    decodedTotal = getRuntimeContext().getMetricGroup().counter(DECODED_COUNTER);
    rejectedTotal = getRuntimeContext().getMetricGroup().counter(REJECTED_COUNTER);
  }

  @Override
  public void processElement(
      KafkaRecord kafkaRecord, Context context, Collector<EncodedEvent> out) {
    decode(
        kafkaRecord,
        event -> {
          decodedTotal.inc();
          out.collect(event);
        },
        reject -> {
          rejectedTotal.inc();
          context.output(rejects, reject);
        });
  }

  /** Passes a record's event or its reject on. It needs no running job. */
  public void decode(
      KafkaRecord kafkaRecord, Consumer<EncodedEvent> valid, Consumer<Reject> rejected) {
    if (encoder == null) {
      encoder = new EventEncoder(hourlyActivity);
    }
    Outcome outcome =
        RecordCodec.decode(kafkaRecord.wire())
            .match(
                decoded -> encode(decoded.record(), kafkaRecord),
                bad -> new Invalid(bad.reason(), bad.detail()));
    if (outcome instanceof Invalid invalid) {
      rejected.accept(Reject.ofRecord(kafkaRecord, invalid.reason(), invalid.detail()));
    } else {
      valid.accept(((Valid) outcome).event());
    }
  }

  private Outcome encode(WebhookRecord record, KafkaRecord kafkaRecord) {
    if (!StorableTime.contains(record.receivedAt())) {
      return new Invalid(
          RejectReason.INVALID_HEADER,
          Headers.RECEIVED_AT
              + " must be after 1970 and before 2100; got "
              + record.receivedAt().toEpochMilli());
    }
    try {
      return normalizer
          .normalize(record, kafkaRecord.partition(), kafkaRecord.offset())
          .match(
              normalized -> new Valid(encoder.encode(asRead(normalized.event(), kafkaRecord))),
              unreadable -> new Invalid(unreadable.reason(), unreadable.detail()));
    } catch (EventEncoder.ColumnLimitException e) {
      return new Invalid(RejectReason.COLUMN_LIMIT, e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      // This is a bug in the normalizer, but one record must not stop the job.
      LOG.warn("the normalizer failed for {} at {}", record.identity(), kafkaRecord.origin(), e);
      // Leave out the exception's message, because it may quote the payload, and the analyst user
      // can read a reject's detail.
      return new Invalid(
          RejectReason.UNREADABLE_PAYLOAD,
          "the normalizer failed with " + e.getClass().getName() + "; see the job's log");
    }
  }

  /**
   * Adds what only the Kafka record tells. An event that reached Kafka over a week after its
   * receipt, from the outbox or in a replay, counts as late, because newer records before it may
   * have removed the state of its hour.
   */
  private static NormalizedEvent asRead(NormalizedEvent event, KafkaRecord record) {
    long delay = record.timestamp() - event.receipt().receivedAt().toEpochMilli();
    return (delay > Topics.RETENTION_MS ? event.asLate() : event).inTopic(record.topicId());
  }

  private sealed interface Outcome {}

  private record Valid(EncodedEvent event) implements Outcome {}

  private record Invalid(RejectReason reason, String detail) implements Outcome {}
}
