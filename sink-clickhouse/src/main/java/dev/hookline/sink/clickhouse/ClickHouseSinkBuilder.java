package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.HiddenPassword;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.sink.clickhouse.internal.writer.WriterFactory;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.flink.util.OutputTag;

/**
 * Builds a {@link ClickHouseSink}. Endpoint, table, schema, row mapper, partition key and delivery
 * mode are required. Each other method names its default.
 *
 * @param <T> the stream's type
 */
public final class ClickHouseSinkBuilder<T> {
  private URI endpoint;
  private String user = "default";
  private HiddenPassword password = new HiddenPassword("");
  private String caCertificate = "";
  private String database = "default";
  private String table;
  private TableSchema schema;
  private RowMapper<T> rowMapper;
  private String partitionExpression;
  private PartitionKey<T> partitionKey;
  private DeliveryMode deliveryMode;
  private OutputTag<InvalidRow<T>> invalidRows;
  private String refusedBlocksFolder = "";
  private int maxBlockRows = BlockLimits.DEFAULT.maxRows();
  private int maxBlockBytes = BlockLimits.DEFAULT.maxBytes();
  private Duration flushInterval = Duration.ofSeconds(1);
  private long maxUncommittedBytes = 24_000_000;
  private int parallelInserts = 1;
  private Duration retryBudget = RetryPolicy.DEFAULT.budget();
  private Duration requestTimeout = Duration.ofSeconds(20);
  private final Map<String, String> serverSettings = new HashMap<>();

  ClickHouseSinkBuilder() {}

  /**
   * The server's HTTP interface, such as {@code http://127.0.0.1:8123} or {@code
   * https://clickhouse.example.com:8443}.
   */
  public ClickHouseSinkBuilder<T> endpoint(String endpoint) {
    this.endpoint = URI.create(endpoint);
    return this;
  }

  /** The user that inserts; default {@code default}. */
  public ClickHouseSinkBuilder<T> user(String user) {
    this.user = user;
    return this;
  }

  /** The user's password; default none. It is never logged. */
  public ClickHouseSinkBuilder<T> password(String password) {
    this.password = new HiddenPassword(password);
    return this;
  }

  /**
   * For https: the only certificate to trust; default those that the Java platform trusts.
   *
   * @param path of a PEM file on every TaskManager
   */
  public ClickHouseSinkBuilder<T> caCertificate(String path) {
    this.caCertificate = path;
    return this;
  }

  /** The table's database; default {@code default}. */
  public ClickHouseSinkBuilder<T> database(String database) {
    this.database = database;
    return this;
  }

  /** The table to write. */
  public ClickHouseSinkBuilder<T> table(String table) {
    this.table = table;
    return this;
  }

  /** The columns to write, without {@value TableSchema#INGEST_BLOCK}. */
  public ClickHouseSinkBuilder<T> schema(TableSchema schema) {
    this.schema = schema;
    return this;
  }

  /** The function that turns a value into a row. */
  public ClickHouseSinkBuilder<T> rowMapper(RowMapper<T> rowMapper) {
    this.rowMapper = rowMapper;
    return this;
  }

  /**
   * For a partitioned table.
   *
   * @param expression its PARTITION BY; the check compares it with the server's
   * @param key must differ for rows of different partitions
   */
  public ClickHouseSinkBuilder<T> partitionedBy(String expression, PartitionKey<T> key) {
    if (expression.isBlank()) {
      throw new IllegalArgumentException("the partition key is empty: use unpartitioned()");
    }
    this.partitionExpression = expression.strip();
    this.partitionKey = Objects.requireNonNull(key, "key");
    return this;
  }

  /** For a table without PARTITION BY. */
  public ClickHouseSinkBuilder<T> unpartitioned() {
    this.partitionExpression = "";
    this.partitionKey = value -> "";
    return this;
  }

  /** The guarantee after a failure. */
  public ClickHouseSinkBuilder<T> deliveryMode(DeliveryMode deliveryMode) {
    this.deliveryMode = deliveryMode;
    return this;
  }

  /**
   * A side output for rows that the table cannot hold; by default such a row fails the job. The
   * stream must pass {@link ClickHouseSink#validation()} before the sink.
   */
  public ClickHouseSinkBuilder<T> invalidRowOutput(OutputTag<InvalidRow<T>> tag) {
    this.invalidRows = Objects.requireNonNull(tag, "tag");
    return this;
  }

  /**
   * Where to save a block that the server refuses as data; default nowhere.
   *
   * @param folder path or URI of a file system that Flink supports
   */
  public ClickHouseSinkBuilder<T> refusedBlocksFolder(String folder) {
    this.refusedBlocksFolder = folder;
    return this;
  }

  /** The most rows of a block; default 50,000. */
  public ClickHouseSinkBuilder<T> maxBlockRows(int maxBlockRows) {
    this.maxBlockRows = maxBlockRows;
    return this;
  }

  /**
   * The most bytes of a block before compression, and so of a row; default 8,000,000. All open
   * blocks of a subtask together hold twice as much. A block also ends at 8,000,000 compressed
   * bytes.
   */
  public ClickHouseSinkBuilder<T> maxBlockBytes(int maxBlockBytes) {
    this.maxBlockBytes = maxBlockBytes;
    return this;
  }

  /**
   * {@link DeliveryMode#AT_LEAST_ONCE}: the longest time that a row waits between two checkpoints;
   * default 1 s.
   */
  public ClickHouseSinkBuilder<T> flushInterval(Duration flushInterval) {
    this.flushInterval = flushInterval;
    return this;
  }

  /**
   * {@link DeliveryMode#EXACTLY_ONCE}: about the most compressed bytes that a subtask holds until
   * they are committed; default 24,000,000. The sink slows down a faster stream. While a checkpoint
   * is written they need some four times their size of the TaskManager's heap.
   */
  public ClickHouseSinkBuilder<T> maxUncommittedBytes(long maxUncommittedBytes) {
    this.maxUncommittedBytes = maxUncommittedBytes;
    return this;
  }

  /**
   * {@link DeliveryMode#EXACTLY_ONCE}: connections over which a subtask commits, 1 to 8; default 1.
   * With more, blocks may overtake each other. If the stream rewrites rows, the table's
   * ReplacingMergeTree then needs a version column.
   */
  public ClickHouseSinkBuilder<T> parallelInserts(int parallelInserts) {
    this.parallelInserts = parallelInserts;
    return this;
  }

  /**
   * How long the server may be unavailable before the job fails; default 60 s. No row is lost by
   * it: the job restarts and tries again. {@link DeliveryMode#EXACTLY_ONCE} has one budget for all
   * blocks of a checkpoint. The next checkpoint waits for them, so the budget must be below the
   * job's checkpoint timeout.
   */
  public ClickHouseSinkBuilder<T> retryBudget(Duration retryBudget) {
    this.retryBudget = retryBudget;
    return this;
  }

  /** The longest duration of one request, including the table's views; default 20 s. */
  public ClickHouseSinkBuilder<T> requestTimeout(Duration requestTimeout) {
    this.requestTimeout = requestTimeout;
    return this;
  }

  /**
   * A ClickHouse setting for every insert, such as {@code insert_quorum}. {@link #build()} refuses
   * those on which the guarantee rests.
   */
  public ClickHouseSinkBuilder<T> serverSetting(String name, String value) {
    serverSettings.put(name, value);
    return this;
  }

  /**
   * Builds the sink.
   *
   * @throws IllegalArgumentException for a value out of range or a reserved server setting
   * @throws NullPointerException naming a required setting that is missing
   */
  public ClickHouseSink<T> build() {
    Objects.requireNonNull(rowMapper, "rowMapper is missing: the function that makes a row");
    SinkSettings settings =
        new SinkSettings(
            new ConnectionSettings(
                endpoint, user, password, requestTimeout, serverSettings, caCertificate),
            new TargetTable(database, table, schema, partitionExpression),
            deliveryMode,
            BlockLimits.of(maxBlockRows, maxBlockBytes),
            RetryPolicy.withBudget(retryBudget),
            flushInterval,
            maxUncommittedBytes,
            parallelInserts,
            refusedBlocksFolder);
    WriterFactory<T> writers = new WriterFactory<>(settings, rowMapper, partitionKey, invalidRows);
    return switch (deliveryMode) {
      case AT_LEAST_ONCE -> new AtLeastOnceSink<>(writers);
      case EXACTLY_ONCE -> new ExactlyOnceSink<>(writers, UUID.randomUUID());
    };
  }
}
