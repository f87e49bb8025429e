package dev.hookline.jobs.decode;

import dev.hookline.contract.Headers;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.reject.StorableTime;
import dev.hookline.jobs.rows.ColumnLimits;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizeResult.Unreadable;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.metrics.Counter;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes and normalizes records, and checks that their rows fit the tables. An invalid record goes
 * to the side output unchanged, and never fails the job. Such a record never reaches the
 * deduplication state, so it can be replayed later.
 */
public final class DecodeWebhook extends ProcessFunction<KafkaRecord, NormalizedEvent> {
  private static final long serialVersionUID = 1L;

  /** Metric: records that became events. */
  public static final String DECODED_COUNTER = "decoded_total";

  /** Metric: records that became rejects. */
  public static final String REJECTED_COUNTER = "rejected_total";

  private static final Logger LOG = LoggerFactory.getLogger(DecodeWebhook.class);

  private final Normalizer normalizer;
  private final OutputTag<Reject> rejects;

  private transient ColumnLimits limits;
  private transient Counter decodedTotal;
  private transient Counter rejectedTotal;

  /**
   * Creates the operator.
   *
   * @param rejects the side output for invalid records
   */
  public DecodeWebhook(Normalizer normalizer, OutputTag<Reject> rejects) {
    this.normalizer = normalizer;
    this.rejects = rejects;
  }

  @Override
  public void open(OpenContext context) {
    limits = new ColumnLimits();
    decodedTotal = getRuntimeContext().getMetricGroup().counter(DECODED_COUNTER);
    rejectedTotal = getRuntimeContext().getMetricGroup().counter(REJECTED_COUNTER);
  }

  @Override
  public void processElement(
      KafkaRecord kafkaRecord, Context context, Collector<NormalizedEvent> out) {
    NormalizeResult result =
        RecordCodec.decode(kafkaRecord.wire())
            .match(
                decoded -> normalize(decoded.record(), kafkaRecord),
                rejected -> new Unreadable(rejected.reason(), rejected.detail()));
    if (result instanceof Unreadable unreadable) {
      rejectedTotal.inc();
      context.output(
          rejects, Reject.ofRecord(kafkaRecord, unreadable.reason(), unreadable.detail()));
      return;
    }
    decodedTotal.inc();
    out.collect(((NormalizeResult.Normalized) result).event().inTopic(kafkaRecord.topicId()));
  }

  private NormalizeResult normalize(WebhookRecord record, KafkaRecord kafkaRecord) {
    if (!StorableTime.contains(record.receivedAt())) {
      return new Unreadable(
          RejectReason.INVALID_HEADER,
          Headers.RECEIVED_AT
              + " must be after 1970 and before 2100; got "
              + record.receivedAt().toEpochMilli());
    }
    try {
      return normalizer
          .normalize(record, kafkaRecord.partition(), kafkaRecord.offset())
          .match(this::validate, unreadable -> unreadable);
    } catch (RuntimeException | StackOverflowError e) {
      // This is a bug in the normalizer, but one record must not stop the job.
      LOG.warn("the normalizer failed for {} at {}", record.identity(), kafkaRecord.origin(), e);
      // The message may quote the payload, and the analyst can read the detail.
      return new Unreadable(
          RejectReason.UNREADABLE_PAYLOAD,
          "the normalizer failed with " + e.getClass().getName() + "; see the job's log");
    }
  }

  private NormalizeResult validate(NormalizeResult.Normalized normalized) {
    return limits
        .validate(normalized.event())
        .<NormalizeResult>map(problem -> new Unreadable(RejectReason.COLUMN_LIMIT, problem))
        .orElse(normalized);
  }
}
