package dev.hookline.sink.sql;

import static org.apache.flink.configuration.ConfigOptions.key;

import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.ClickHouseSinkBuilder;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.HiddenPassword;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.FactoryUtil;

/**
 * The options of a table, named as in Flink's JDBC, Kafka and Elasticsearch connectors. An option
 * without a value keeps the default of {@link ClickHouseSinkBuilder}.
 */
record ConnectorOptions(ReadableConfig values) {
  static final ConfigOption<String> URL = key("url").stringType().noDefaultValue();
  static final ConfigOption<String> TABLE = key("table-name").stringType().noDefaultValue();
  static final ConfigOption<String> DATABASE =
      key("database-name").stringType().defaultValue("default");
  static final ConfigOption<String> USER = key("username").stringType().defaultValue("default");
  static final ConfigOption<String> PASSWORD = key("password").stringType().defaultValue("");
  static final ConfigOption<String> CA_CERTIFICATE =
      key("ssl.ca-certificate").stringType().defaultValue("");
  static final ConfigOption<Duration> REQUEST_TIMEOUT =
      key("connection.request-timeout").durationType().defaultValue(Duration.ofSeconds(20));
  static final ConfigOption<Duration> RETRY_BUDGET =
      key("connection.max-retry-timeout").durationType().noDefaultValue();
  static final ConfigOption<String> GUARANTEE =
      key("sink.delivery-guarantee").stringType().defaultValue("exactly-once");
  static final ConfigOption<String> UID = key("sink.uid").stringType().noDefaultValue();
  static final ConfigOption<Integer> MAX_ROWS =
      key("sink.buffer-flush.max-rows").intType().noDefaultValue();
  static final ConfigOption<MemorySize> MAX_SIZE =
      key("sink.buffer-flush.max-size").memoryType().noDefaultValue();
  static final ConfigOption<Duration> FLUSH_INTERVAL =
      key("sink.buffer-flush.interval").durationType().noDefaultValue();
  static final ConfigOption<MemorySize> MAX_UNCOMMITTED =
      key("sink.max-uncommitted-size").memoryType().noDefaultValue();
  static final ConfigOption<String> BLOCKS =
      key("sink.blocks-directory").stringType().defaultValue("");
  static final ConfigOption<MemorySize> MAX_BLOCK_FILES =
      key("sink.max-block-files-size").memoryType().noDefaultValue();
  static final ConfigOption<String> PARTITION_COLUMN =
      key("sink.partition-column").stringType().noDefaultValue();
  static final ConfigOption<List<String>> STRICT_VIEWS =
      key("sink.strict-views").stringType().asList().noDefaultValue();
  static final ConfigOption<List<String>> RESET_COLUMNS =
      key("sink.reset-columns").stringType().asList().defaultValues();
  static final ConfigOption<Boolean> SKIP_INVALID_ROWS =
      key("sink.skip-invalid-rows").booleanType().defaultValue(false);
  static final ConfigOption<String> REJECTED_BLOCKS =
      key("sink.rejected-blocks-directory").stringType().defaultValue("");
  static final ConfigOption<Map<String, String>> SERVER_SETTINGS =
      key("properties").mapType().defaultValue(Map.of());

  static final Set<ConfigOption<?>> OPTIONAL =
      Set.of(
          DATABASE,
          USER,
          PASSWORD,
          CA_CERTIFICATE,
          REQUEST_TIMEOUT,
          RETRY_BUDGET,
          GUARANTEE,
          UID,
          FactoryUtil.SINK_PARALLELISM,
          MAX_ROWS,
          MAX_SIZE,
          FLUSH_INTERVAL,
          MAX_UNCOMMITTED,
          BLOCKS,
          MAX_BLOCK_FILES,
          PARTITION_COLUMN,
          STRICT_VIEWS,
          RESET_COLUMNS,
          SKIP_INVALID_ROWS,
          REJECTED_BLOCKS,
          SERVER_SETTINGS);

  /**
   * Returns a stable uid for the sink. The planner's own uids change with the query, so a restore
   * could lose the blocks in a savepoint.
   */
  String uid() {
    return "clickhouse-"
        + values.getOptional(UID).orElse(values.get(DATABASE) + "." + values.get(TABLE));
  }

  /** Returns the connection to each shard. */
  List<ConnectionSettings> connections() {
    if (!Stream.of(values.get(URL).split("[,;]", -1))
        .allMatch(url -> url.strip().matches("https?://[^@/?]+:\\d+/?"))) {
      throw new ValidationException(
          "'url' must be like http://host:8123 or https://host:8443, with commas between replicas and"
              + " semicolons between shards. The database and the user have options of their own");
    }
    return ConnectionSettings.parseShards(values.get(URL)).stream().map(this::connection).toList();
  }

  private ConnectionSettings connection(List<URI> replicas) {
    return new ConnectionSettings(
        replicas,
        values.get(USER),
        new HiddenPassword(values.get(PASSWORD)),
        values.get(REQUEST_TIMEOUT),
        Map.of(),
        values.get(CA_CERTIFICATE));
  }

  TargetTable target(TableSchema schema) {
    return new TargetTable(values.get(DATABASE), values.get(TABLE), schema, null, null);
  }

  ClickHouseSinkBuilder<RowData> builder() {
    ClickHouseSinkBuilder<RowData> builder =
        ClickHouseSink.<RowData>builder()
            .endpoint(values.get(URL))
            .user(values.get(USER))
            .password(values.get(PASSWORD))
            .caCertificate(values.get(CA_CERTIFICATE))
            .requestTimeout(values.get(REQUEST_TIMEOUT))
            .database(values.get(DATABASE))
            .table(values.get(TABLE))
            .blocksDirectory(values.get(BLOCKS))
            .rejectedBlocksDirectory(values.get(REJECTED_BLOCKS))
            .deliveryMode(deliveryMode());
    values.getOptional(RETRY_BUDGET).ifPresent(builder::retryBudget);
    values.getOptional(MAX_ROWS).ifPresent(builder::maxBlockRows);
    values
        .getOptional(MAX_SIZE)
        .ifPresent(
            size -> builder.maxBlockBytes((int) Math.min(size.getBytes(), Integer.MAX_VALUE)));
    values.getOptional(FLUSH_INTERVAL).ifPresent(builder::flushInterval);
    values
        .getOptional(MAX_UNCOMMITTED)
        .ifPresent(size -> builder.maxUncommittedBytes(size.getBytes()));
    values.get(SERVER_SETTINGS).forEach(builder::serverSetting);
    values
        .getOptional(MAX_BLOCK_FILES)
        .ifPresent(size -> builder.maxBlockFilesBytes(size.getBytes()));
    values.getOptional(STRICT_VIEWS).map(Set::copyOf).ifPresent(builder::strictViews);
    return builder;
  }

  private DeliveryMode deliveryMode() {
    return switch (values.get(GUARANTEE).toLowerCase(Locale.ROOT).replace('_', '-')) {
      case "exactly-once" -> DeliveryMode.EXACTLY_ONCE;
      case "at-least-once" -> DeliveryMode.AT_LEAST_ONCE;
      default ->
          throw new ValidationException(
              "'%s' is '%s' and must be 'exactly-once' or 'at-least-once'"
                  .formatted(GUARANTEE.key(), values.get(GUARANTEE)));
    };
  }
}
