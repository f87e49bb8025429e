package dev.hookline.bench.sink;

import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.connector.jdbc.JdbcConnectionOptions.JdbcConnectionOptionsBuilder;
import org.apache.flink.connector.jdbc.JdbcExecutionOptions;
import org.apache.flink.connector.jdbc.core.datastream.sink.JdbcSink;

/** Creates the compared sinks. */
final class Sinks {
  /** About the rows of a full block of this project's sink. */
  private static final int JDBC_BATCH_ROWS = 1000;

  /** As in the job. */
  private static final int PARALLEL_INSERTS = 2;

  /** The sink's default would limit the throughput with a checkpoint every 5 s. */
  private static final long MAX_UNCOMMITTED_BYTES = 128_000_000;

  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(1);

  private Sinks() {}

  static Sink<NormalizedEvent> clickHouse(VariantTask task, DeliveryMode mode) {
    return ClickHouseSink.<NormalizedEvent>builder()
        .endpoint(task.url())
        .user(VariantTask.USER)
        .password(task.password())
        .database(VariantTask.DATABASE)
        .table(VariantTask.TABLE)
        .schema(EventRows.SCHEMA)
        .rowMapper(EventRows::write)
        .partitionedBy(EventRows.PARTITION_BY, EventRows::partition)
        .flushInterval(FLUSH_INTERVAL)
        .parallelInserts(PARALLEL_INSERTS)
        .maxUncommittedBytes(MAX_UNCOMMITTED_BYTES)
        .deliveryMode(mode)
        .build();
  }

  static Sink<NormalizedEvent> jdbc(VariantTask task) {
    return JdbcSink.<NormalizedEvent>builder()
        .withQueryStatement(statement(), JdbcRow::fill)
        .withExecutionOptions(
            JdbcExecutionOptions.builder()
                .withBatchSize(JDBC_BATCH_ROWS)
                .withBatchIntervalMs(FLUSH_INTERVAL.toMillis())
                .withMaxRetries(0)
                .build())
        .buildAtLeastOnce(
            new JdbcConnectionOptionsBuilder()
                .withUrl(
                    task.url().replaceFirst("^http:", "jdbc:clickhouse:")
                        + "/"
                        + VariantTask.DATABASE)
                .withDriverName("com.clickhouse.jdbc.ClickHouseDriver")
                .withUsername(VariantTask.USER)
                .withPassword(task.password())
                .build());
  }

  private static String statement() {
    List<String> columns = EventRows.SCHEMA.columns().stream().map(Column::name).toList();
    String parameters = String.join(", ", Collections.nCopies(columns.size(), "?"));
    return "INSERT INTO %s (%s) VALUES (%s)"
        .formatted(VariantTask.TABLE, String.join(", ", columns), parameters);
  }
}
