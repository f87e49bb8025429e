package dev.hookline.jobs;

import dev.hookline.config.Secret;
import dev.hookline.jobs.bootstrap.ClickHouseReader;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.objects.ObjectSink;
import dev.hookline.jobs.reject.DeadLetterSink;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.jobs.rows.HourRows;
import dev.hookline.jobs.rows.ObjectRows;
import dev.hookline.jobs.rows.RejectRows;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.ClickHouseSinkBuilder;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.TableSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.api.connector.sink2.Sink;

/**
 * The sinks of the pipeline.
 *
 * @param events receives each event once
 * @param objects receives each event once, and writes its objects
 * @param hours receives the hourly totals that changed
 * @param rejects receives every reject
 * @param deadLetters receives the rejects that have a Kafka record
 */
public record WebhookSinks(
    Sink<EncodedEvent> events,
    Sink<EncodedEvent> objects,
    Sink<PersonHour> hours,
    Sink<Reject> rejects,
    Sink<Reject> deadLetters) {
  /**
   * Concurrent inserts of events per subtask. Blocks may arrive in any order, because an event's
   * version depends only on its record.
   */
  private static final int PARALLEL_INSERTS = 2;

  /**
   * Hookline's own materialized views, which the sink validates on startup. If a user's view could
   * count a block twice or miss it, that only causes a warning.
   */
  static final Set<String> STRICT_VIEWS = Set.of("fill_event_keys", "fill_events_by_hour");

  /**
   * Long enough that in practice only checkpoints flush the objects. Flushing earlier would only
   * cause more inserts.
   */
  private static final Duration OBJECT_FLUSH_INTERVAL = Duration.ofMinutes(1);

  /**
   * Returns the production sinks: the ClickHouse tables and the dead-letter topic.
   *
   * <p>Events are written exactly once, including their materialized views. The other tables are
   * written at least once, which is enough because a row replaces earlier versions of itself.
   */
  public static WebhookSinks of(JobConfig config) {
    JobConfig.ClickHouse server = config.clickhouse();
    ClickHouseSink<EncodedEvent> events =
        WebhookSinks.<EncodedEvent>sinkBuilder(
                server, EventRows.TABLE, EventRows.SCHEMA, EncodedEvent::write)
            .partitionedBy(EventRows.PARTITION_BY, EncodedEvent::month)
            .deliveryMode(DeliveryMode.EXACTLY_ONCE)
            .maxBlockBytes(EventRows.MAX_BLOCK_BYTES)
            .parallelInserts(PARALLEL_INSERTS)
            .maxUncommittedBytes(server.maxUncommitted().bytes())
            .build();
    ClickHouseSink<PersonHour> hours =
        WebhookSinks.<PersonHour>sinkBuilder(
                server, HourRows.TABLE, HourRows.SCHEMA, HourRows::write)
            .partitionedBy(HourRows.PARTITION_BY, HourRows::partition)
            .build();
    ClickHouseSink<Reject> rejects =
        WebhookSinks.<Reject>sinkBuilder(
                server, RejectRows.TABLE, RejectRows.SCHEMA, RejectRows::write)
            .unpartitioned()
            .maxBlockBytes(RejectRows.MAX_BLOCK_BYTES)
            .build();
    Map<String, ClickHouseSink<byte[]>> objects = objectSinks(server);
    List<ClickHouseSink<?>> all = new ArrayList<>(List.of(events, hours, rejects));
    all.addAll(objects.values());
    return new WebhookSinks(
        events,
        new ObjectSink(
            new HashMap<>(objects),
            all,
            new ClickHouseReader(server, JobConfig.ClickHouse.REQUEST_TIMEOUT)),
        hours,
        rejects,
        DeadLetterSink.sink(config.kafka()));
  }

  private static Map<String, ClickHouseSink<byte[]>> objectSinks(JobConfig.ClickHouse server) {
    Map<String, ClickHouseSink<byte[]>> tables = new HashMap<>();
    for (ObjectType type : ObjectTypes.all()) {
      TableSchema schema = ObjectRows.mapping(type).schema();
      tables.put(
          type.table(),
          WebhookSinks.<byte[]>sinkBuilder(
                  server, type.table(), schema, (bytes, row) -> row.encodedRow(bytes))
              .unpartitioned()
              .maxBlockBytes(ObjectRows.MAX_BLOCK_BYTES)
              .flushInterval(OBJECT_FLUSH_INTERVAL)
              .build());
    }
    return tables;
  }

  /** Returns a builder with the shared settings and at-least-once delivery. */
  private static <T> ClickHouseSinkBuilder<T> sinkBuilder(
      JobConfig.ClickHouse server, String table, TableSchema schema, RowMapper<T> mapper) {
    ClickHouseSinkBuilder<T> builder = ClickHouseSink.builder();
    server.rejectedBlocksDirectory().ifPresent(builder::rejectedBlocksDirectory);
    return builder
        .endpoint(server.url().toString())
        .user(server.user())
        .password(server.password().map(Secret::reveal).orElse(""))
        .database(server.database())
        .table(table)
        .schema(schema)
        .rowMapper(mapper)
        .strictViews(STRICT_VIEWS)
        .flushInterval(server.flushInterval())
        .retryBudget(server.retryBudget())
        .requestTimeout(JobConfig.ClickHouse.REQUEST_TIMEOUT)
        .deliveryMode(DeliveryMode.AT_LEAST_ONCE);
  }
}
