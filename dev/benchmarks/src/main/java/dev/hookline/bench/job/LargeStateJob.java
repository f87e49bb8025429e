package dev.hookline.bench.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Settings;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Headers;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.WebhookAnalyticsMain;
import dev.hookline.jobs.WebhookPipeline;
import dev.hookline.jobs.WebhookSinks;
import dev.hookline.jobs.bootstrap.StoredState;
import dev.hookline.jobs.dedup.FirstDelivery;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.jobs.source.WebhookSource;
import dev.hookline.provider.Actor;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.util.function.BiConsumerWithException;
import org.apache.flink.util.function.ThrowingConsumer;

/**
 * The main class of the benchmark's variants of the Flink job, which leave out parts of the
 * pipeline or start with generated state. It runs in the JobManager.
 */
public final class LargeStateJob {
  static final String UNPARSED = "unparsed";
  static final String WITHOUT_CLICKHOUSE = "without-clickhouse";

  static final String WITH_STATE = "with-state";
  static final String WITH_LITTLE_MEMORY = "with-little-memory";

  /** RocksDB's memory per slot in the {@link #WITH_LITTLE_MEMORY} job. */
  static final String LITTLE_MEMORY = "32mb";

  private LargeStateJob() {}

  /**
   * Runs one variant of the job. The arguments are the variant's name, the job's settings file, and
   * a number of random event identities. Only {@link #WITH_STATE} and {@link #WITH_LITTLE_MEMORY}
   * use that number, to prefill their deduplication state.
   */
  public static void main(String[] args) throws Exception {
    Configuration settings = WebhookAnalyticsMain.flinkSettings();
    if (args[0].equals(WITH_LITTLE_MEMORY)) {
      settings.setString("state.backend.rocksdb.memory.fixed-per-slot", LITTLE_MEMORY);
    }
    var env = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    JobConfig config = Settings.load(Path.of(args[1]), JobConfig.class, System.getenv());
    switch (args[0]) {
      case UNPARSED ->
          env.fromSource(
                  WebhookSource.of(config.kafka()), WatermarkStrategy.noWatermarks(), "source")
              .map(new Unparsed())
              .sinkTo(WebhookSinks.of(config).events())
              .uid("sink");
      case WITHOUT_CLICKHOUSE ->
          WebhookPipeline.define(
              env,
              config,
              WebhookSource.of(config.kafka()),
              WebhookSource.inspector(config.kafka()),
              new WebhookNormalizer(config.lateness()),
              StoredState.EMPTY,
              new WebhookSinks(
                  new DiscardingSink<>(),
                  new DiscardingSink<>(),
                  new DiscardingSink<>(),
                  new DiscardingSink<>(),
                  new DiscardingSink<>()));
      case WITH_STATE, WITH_LITTLE_MEMORY ->
          WebhookPipeline.define(
              env,
              config,
              WebhookSource.of(config.kafka()),
              WebhookSource.inspector(config.kafka()),
              new WebhookNormalizer(config.lateness()),
              new RandomState(Integer.parseInt(args[2])),
              WebhookSinks.of(config));
      default -> throw new IllegalArgumentException("no such job: " + args[0]);
    }
    env.execute(args[0]);
  }

  /**
   * Deduplication state with the given number of random identities, which stands in for the state
   * that a job accumulates from real events.
   */
  private record RandomState(int identities) implements StoredState {
    @Override
    public void forEachFirstDelivery(
        BiConsumerWithException<String, FirstDelivery, Exception> action) throws Exception {
      Random random = new Random(1);
      for (int i = 0; i < identities; i++) {
        String id =
            HexFormat.of().toHexDigits(random.nextLong())
                + HexFormat.of().toHexDigits(random.nextLong());
        action.accept(
            "acme:custom-backend:" + id,
            new FirstDelivery(System.currentTimeMillis(), random.nextLong(), ""));
      }
    }

    @Override
    public void forEachHour(ThrowingConsumer<PersonHour, Exception> action) {}
  }

  /** Encodes a row from a record's headers and body, without parsing the body. */
  private static final class Unparsed extends RichMapFunction<KafkaRecord, EncodedEvent> {
    private static final long serialVersionUID = 1L;

    private transient EventEncoder encoder;

    @Override
    public void open(OpenContext context) {
      encoder = new EventEncoder(/* hourlyActivity= */ true);
    }

    @Override
    public EncodedEvent map(KafkaRecord record) {
      return encoder.encode(unparsed(record));
    }
  }

  private static NormalizedEvent unparsed(KafkaRecord record) {
    UnaryOperator<String> header = name -> new String(record.wire().headers().get(name), UTF_8);
    var receipt =
        new NormalizedEvent.Receipt(
            header.apply(Headers.EVENT_TYPE),
            header.apply(Headers.DELIVERY_ID),
            header.apply(Headers.HOOK_ID),
            Instant.ofEpochMilli(record.timestamp()),
            header.apply(Headers.CONTENT_HASH),
            /* topicId= */ "",
            record.partition(),
            record.offset(),
            /* retriesDiffer= */ false,
            /* batchPosition= */ 0);
    return new NormalizedEvent(
        new EventIdentity("acme", "github", receipt.deliveryId()),
        receipt,
        new NormalizedEvent.Subject("", 0, "", Actor.NONE, ""),
        new NormalizedEvent.EventTime(
            receipt.receivedAt(), receipt.receivedAt(), EventTimeSource.PAYLOAD, false),
        NormalizedEvent.Credit.NOTHING,
        NormalizedEvent.Payload.of(record.wire().value(), record.wire().value(), ContentType.JSON),
        List.of(),
        List.of());
  }
}
