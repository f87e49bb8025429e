package dev.hookline.jobs;

import dev.hookline.contract.Topics;
import dev.hookline.jobs.bootstrap.BootstrapOperator;
import dev.hookline.jobs.bootstrap.StoredState;
import dev.hookline.jobs.decode.DecodeWebhook;
import dev.hookline.jobs.dedup.DropDuplicates;
import dev.hookline.jobs.metrics.Contribution;
import dev.hookline.jobs.metrics.HourlyMetrics;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.objects.ObjectTypeInfo;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.jobs.source.ReceivedAtWatermarks;
import dev.hookline.jobs.source.TopicGuard;
import dev.hookline.jobs.source.TopicInspector;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import java.time.Duration;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.OutputTag;

/**
 * The job, from the topic to the tables.
 *
 * <pre>
 *  webhook-events (Kafka)
 *        │ KafkaRecord, watermarks from received_at
 *  topic-guard ················ fails on a recreated topic or a gap
 *        │ KafkaRecord
 *  decode-webhook ─────────────────────────────────────────────┐
 *        │ NormalizedEvent                                     │
 *        ╪ keyBy identity                                      │
 *  drop-duplicates ────────────────────────────────────────────┤ Reject
 *        │ NormalizedEvent, each once                          │
 *        ├──────────► normalized_events                        │
 *        ├──────────► objects: pull_requests, pushes, …        │
 *  contributions      on-time events that count for a person   │
 *        │ Contribution, without payload                       │
 *        ╪ keyBy (org, source, person)                         │
 *  hourly-metrics ─────────────────────────────────────────────┤
 *        │ PersonHour, every fire interval                     ▼
 *        └──────────► employee_metrics_hourly               rejects ──► rejected_events
 *                                                              │ rejects with a record
 *                                                              └──────► webhook-events.dlq
 * </pre>
 */
public final class WebhookPipeline {

  private static final OutputTag<Reject> REJECTS =
      new OutputTag<>("rejects", TypeInformation.of(Reject.class));

  private WebhookPipeline() {}

  /**
   * Adds the job to an environment, which the caller executes.
   *
   * @param topic reads the topic's metadata, which {@link TopicGuard} compares with its state
   * @param stored the state of a job that starts without a checkpoint
   */
  public static void define(
      StreamExecutionEnvironment env,
      JobConfig config,
      Source<KafkaRecord, ?, ?> source,
      TopicInspector.Factory topic,
      Normalizer normalizer,
      StoredState stored,
      WebhookSinks sinks) {
    Duration maxRecordAge = config.kafka().maxRecordAge();
    TypeInformation<NormalizedEvent> eventType = ObjectTypeInfo.event();

    SingleOutputStreamOperator<NormalizedEvent> decoded =
        env.fromSource(source, ReceivedAtWatermarks.strategy(), OperatorIds.SOURCE)
            .uid(OperatorIds.SOURCE)
            .transform(
                OperatorIds.TOPIC_GUARD,
                TypeInformation.of(KafkaRecord.class),
                new TopicGuard(topic, Topics.WEBHOOK_EVENTS, maxRecordAge))
            .uid(OperatorIds.TOPIC_GUARD)
            .process(new DecodeWebhook(normalizer, REJECTS))
            .returns(eventType)
            .uid(OperatorIds.DECODE)
            .name(OperatorIds.DECODE);

    SingleOutputStreamOperator<NormalizedEvent> events =
        decoded
            .keyBy(event -> event.identity().toString(), Types.STRING)
            .transform(
                OperatorIds.DEDUP,
                eventType,
                new BootstrapOperator<>(new DropDuplicates(config.dedupHorizon(), REJECTS), stored))
            .uid(OperatorIds.DEDUP)
            .name(OperatorIds.DEDUP);
    events.sinkTo(sinks.events()).uid(OperatorIds.EVENTS_SINK).name(OperatorIds.EVENTS_SINK);
    events.sinkTo(sinks.objects()).uid(OperatorIds.OBJECTS_SINK).name(OperatorIds.OBJECTS_SINK);

    // Switched off, the operators stay, so that a checkpoint of either value can be restored.
    boolean hourly = config.hasHourlyActivity();
    SingleOutputStreamOperator<PersonHour> hours =
        events
            .filter(event -> hourly && Contribution.isWindowed(event))
            .uid(OperatorIds.WINDOWED)
            .name(OperatorIds.WINDOWED)
            .map(Contribution::of)
            .returns(Contribution.class)
            .uid(OperatorIds.CONTRIBUTIONS)
            .name(OperatorIds.CONTRIBUTIONS)
            .keyBy(HourlyMetrics::key, Types.TUPLE(Types.STRING, Types.STRING, Types.STRING))
            .transform(
                OperatorIds.HOURLY_METRICS,
                TypeInformation.of(PersonHour.class),
                new BootstrapOperator<>(
                    new HourlyMetrics(
                        config.windows().lateness().plus(maxRecordAge),
                        config.windows().fireInterval(),
                        REJECTS),
                    stored))
            .uid(OperatorIds.HOURLY_METRICS)
            .name(OperatorIds.HOURLY_METRICS);
    hours.sinkTo(sinks.hours()).uid(OperatorIds.HOURS_SINK).name(OperatorIds.HOURS_SINK);

    DataStream<Reject> rejects =
        decoded
            .getSideOutput(REJECTS)
            .union(events.getSideOutput(REJECTS), hours.getSideOutput(REJECTS))
            // One operator for both sinks, so that a large reject crosses the network once.
            .map(reject -> reject)
            .returns(Reject.class)
            .uid(OperatorIds.REJECTS)
            .name(OperatorIds.REJECTS);
    rejects.sinkTo(sinks.rejects()).uid(OperatorIds.REJECTS_SINK).name(OperatorIds.REJECTS_SINK);
    rejects
        .filter(reject -> reject.wire() != null)
        .uid(OperatorIds.DEAD_LETTERS)
        .name(OperatorIds.DEAD_LETTERS)
        .sinkTo(sinks.deadLetters())
        .uid(OperatorIds.DEAD_LETTERS_SINK)
        .name(OperatorIds.DEAD_LETTERS_SINK);
  }
}
