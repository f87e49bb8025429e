package dev.hookline.bench.sink;

import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.connector.jdbc.JdbcConnectionOptions.JdbcConnectionOptionsBuilder;
import org.apache.flink.connector.jdbc.JdbcExecutionOptions;
import org.apache.flink.connector.jdbc.JdbcStatementBuilder;
import org.apache.flink.connector.jdbc.core.datastream.sink.JdbcSink;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;

final class SinkFactory {
  /**
   * The JDBC batch size for each row size, which is about the number of rows in a full block of
   * Hookline's sink.
   */
  private static final Map<RowSize, Integer> JDBC_BATCH_ROWS =
      Map.of(RowSize.LARGE, 1000, RowSize.SMALL, 50_000);

  /** The number of concurrent inserts, which is the same as in the job. */
  private static final int PARALLEL_INSERTS = 2;

  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(1);

  private SinkFactory() {}

  static void addSink(VariantTask task, DataStream<NormalizedEvent> events) {
    switch (task.variant()) {
      case EXACTLY_ONCE_1S -> events.sinkTo(clickHouse(task, DeliveryMode.EXACTLY_ONCE));
      case AT_LEAST_ONCE -> events.sinkTo(clickHouse(task, DeliveryMode.AT_LEAST_ONCE));
      case SQL_1S -> insertWithSql(task, events);
      case JDBC -> insertWithJdbc(task, events);
    }
  }

  private static Sink<NormalizedEvent> clickHouse(VariantTask task, DeliveryMode mode) {
    return ClickHouseSink.<NormalizedEvent>builder()
        .endpoint(task.url())
        .user(VariantTask.USER)
        .password(task.password())
        .database(VariantTask.DATABASE)
        .table(VariantTask.TABLE)
        .schema(task.size().schema())
        .rowMapper(task.size()::write)
        .partitionedBy(EventRows.PARTITION_BY, EventRows::partition)
        .flushInterval(FLUSH_INTERVAL)
        .parallelInserts(PARALLEL_INSERTS)
        .deliveryMode(mode)
        .build();
  }

  private static void insertWithSql(VariantTask task, DataStream<NormalizedEvent> events) {
    TableDescriptor target =
        TableDescriptor.forConnector("hookline-clickhouse")
            .option("url", task.url())
            .option("username", VariantTask.USER)
            .option("password", task.password())
            .option("database-name", VariantTask.DATABASE)
            .option("table-name", VariantTask.TABLE)
            .option("sink.buffer-flush.interval", FLUSH_INTERVAL.toMillis() + " ms")
            .build();
    SqlRows rows = new SqlRows(task.size());
    StreamTableEnvironment tables = StreamTableEnvironment.create(events.getExecutionEnvironment());
    tables
        .createStatementSet()
        .addInsert(target, tables.fromDataStream(events.map(rows, rows.type())))
        .attachAsDataStream();
  }

  /**
   * Adds Flink's JDBC sink to the stream. For {@link RowSize#SMALL}, each event is first mapped to
   * a row of six columns, because the JDBC sink would otherwise copy the whole event.
   */
  private static void insertWithJdbc(VariantTask task, DataStream<NormalizedEvent> events) {
    if (task.size() == RowSize.LARGE) {
      events.sinkTo(jdbc(task, JdbcRow::fill));
      return;
    }
    events
        .map(
            RowSize::smallRow,
            Types.ROW(
                Types.STRING,
                Types.STRING,
                Types.LONG,
                Types.STRING,
                Types.LOCAL_DATE_TIME,
                Types.LONG))
        .sinkTo(
            jdbc(
                task,
                (insert, row) -> {
                  for (int i = 0; i < row.getArity(); i++) {
                    insert.setObject(i + 1, row.getField(i));
                  }
                }));
  }

  private static <T> Sink<T> jdbc(VariantTask task, JdbcStatementBuilder<T> parameters) {
    RowSize size = task.size();
    return JdbcSink.<T>builder()
        .withQueryStatement(statement(size), parameters)
        .withExecutionOptions(
            JdbcExecutionOptions.builder()
                .withBatchSize(JDBC_BATCH_ROWS.get(size))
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

  private static String statement(RowSize size) {
    List<String> columns = size.schema().columns().stream().map(Column::name).toList();
    String parameters = String.join(", ", Collections.nCopies(columns.size(), "?"));
    return "INSERT INTO %s (%s) VALUES (%s)"
        .formatted(VariantTask.TABLE, String.join(", ", columns), parameters);
  }
}
