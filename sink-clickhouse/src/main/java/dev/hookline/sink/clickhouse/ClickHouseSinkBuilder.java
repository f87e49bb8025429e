package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.commit.JobCheckpoints;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.util.OutputTag;

/**
 * Builds a {@link ClickHouseSink}. Endpoint, table, mapping (or schema and row mapper) and delivery
 * mode are required. Every other option has a default.
 *
 * @param <T> the stream's type
 */
public final class ClickHouseSinkBuilder<T> {
  private String endpoint;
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
  private Set<String> strictViews;
  private OutputTag<InvalidRow<T>> invalidRows;
  private String rejectedBlocksDirectory = "";
  private int maxBlockRows = BlockLimits.DEFAULT.maxRows();
  private int maxBlockBytes = BlockLimits.DEFAULT.maxBytes();
  private Duration flushInterval = Duration.ofSeconds(1);
  private long maxUncommittedBytes = 24_000_000;
  private String blocksDirectory = "";
  private long maxBlockFilesBytes = 10_000_000_000L;
  private int parallelInserts = 1;
  private Duration retryBudget = RetryPolicy.DEFAULT.budget();
  private Duration requestTimeout = Duration.ofSeconds(20);
  private final Map<String, String> serverSettings = new HashMap<>();

  ClickHouseSinkBuilder() {}

  /**
   * Sets the URL of the server's HTTP interface, such as {@code http://127.0.0.1:8123} or {@code
   * https://clickhouse.example.com:8443}.
   *
   * <p>Separate the replicas of a replicated table with commas. The sink uses one of them until it
   * fails. For a Distributed table, list all shards in the cluster's order, separated by
   * semicolons: {@code http://a1:8123,http://a2:8123;http://b1:8123,http://b2:8123}.
   */
  public ClickHouseSinkBuilder<T> endpoint(String endpoint) {
    this.endpoint = endpoint;
    return this;
  }

  /** Sets the ClickHouse user; default {@code default}. */
  public ClickHouseSinkBuilder<T> user(String user) {
    this.user = user;
    return this;
  }

  /** Sets the user's password; default none. It is never logged. */
  public ClickHouseSinkBuilder<T> password(String password) {
    this.password = new HiddenPassword(password);
    return this;
  }

  /**
   * Trusts only this CA certificate for https; by default the JVM's trust store is used.
   *
   * @param path the path of a PEM file on every TaskManager
   */
  public ClickHouseSinkBuilder<T> caCertificate(String path) {
    this.caCertificate = path;
    return this;
  }

  /** Sets the target table's database; default {@code default}. */
  public ClickHouseSinkBuilder<T> database(String database) {
    this.database = database;
    return this;
  }

  /** Sets the target table. */
  public ClickHouseSinkBuilder<T> table(String table) {
    this.table = table;
    return this;
  }

  /** Sets the columns to write, without {@value TableSchema#INGEST_BLOCK}. */
  public ClickHouseSinkBuilder<T> schema(TableSchema schema) {
    this.schema = schema;
    return this;
  }

  /** Sets the function that maps a value to a row. */
  public ClickHouseSinkBuilder<T> rowMapper(RowMapper<T> rowMapper) {
    this.rowMapper = rowMapper;
    return this;
  }

  /**
   * Sets schema and row mapper from the components of a record.
   *
   * @throws IllegalArgumentException if a component has no ClickHouse type
   */
  public ClickHouseSinkBuilder<T> mapping(RecordMapping<T> mapping) {
    return schema(mapping.schema()).rowMapper(mapping.rowMapper());
  }

  /**
   * Declares how the table is partitioned. By default the sink reads the key from the table, and
   * refuses an expression that it cannot compute.
   *
   * @param expression the table's PARTITION BY; validated against the server on startup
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

  /** Declares that the table has no PARTITION BY. */
  public ClickHouseSinkBuilder<T> unpartitioned() {
    this.partitionExpression = "";
    this.partitionKey = value -> "";
    return this;
  }

  /** Sets the delivery guarantee. */
  public ClickHouseSinkBuilder<T> deliveryMode(DeliveryMode deliveryMode) {
    this.deliveryMode = deliveryMode;
    return this;
  }

  /**
   * Validates only these materialized views of the table's database on startup; by default all
   * views. Any other view may count a block twice or miss it: see {@link
   * ClickHouseSink#inexactViews()}.
   */
  public ClickHouseSinkBuilder<T> strictViews(Set<String> names) {
    this.strictViews = Set.copyOf(names);
    return this;
  }

  /**
   * Sets a side output for invalid rows; by default an invalid row fails the job. The stream must
   * pass through {@link ClickHouseSink#validation()} before the sink.
   */
  public ClickHouseSinkBuilder<T> invalidRowOutput(OutputTag<InvalidRow<T>> tag) {
    this.invalidRows = Objects.requireNonNull(tag, "tag");
    return this;
  }

  /**
   * Saves blocks that the server rejects in this directory; by default they are not saved. An
   * operator needs it to skip such a block.
   *
   * @param directory path or URI of a file system that Flink supports
   */
  public ClickHouseSinkBuilder<T> rejectedBlocksDirectory(String directory) {
    this.rejectedBlocksDirectory = directory;
    return this;
  }

  /** Sets the maximum number of rows in a block; default 50,000. */
  public ClickHouseSinkBuilder<T> maxBlockRows(int maxBlockRows) {
    this.maxBlockRows = maxBlockRows;
    return this;
  }

  /**
   * Sets the maximum uncompressed size of a block, and so of a row; default 8,000,000. All open
   * blocks of a subtask together may hold twice as much after compression. A block is also sealed
   * at 8,000,000 compressed bytes.
   */
  public ClickHouseSinkBuilder<T> maxBlockBytes(int maxBlockBytes) {
    this.maxBlockBytes = maxBlockBytes;
    return this;
  }

  /**
   * Sets the maximum time that a row is buffered between checkpoints; default 1 s. Applies to
   * {@link DeliveryMode#AT_LEAST_ONCE}.
   */
  public ClickHouseSinkBuilder<T> flushInterval(Duration flushInterval) {
    this.flushInterval = flushInterval;
    return this;
  }

  /**
   * Sets how many uncommitted compressed bytes a subtask keeps in memory and in its checkpoints;
   * default 24,000,000, of which each checkpoint gets half. Applies to {@link
   * DeliveryMode#EXACTLY_ONCE}. Further blocks go to files in {@link #blocksDirectory}. During a
   * checkpoint these bytes need about four times their size in TaskManager heap.
   */
  public ClickHouseSinkBuilder<T> maxUncommittedBytes(long maxUncommittedBytes) {
    this.maxUncommittedBytes = maxUncommittedBytes;
    return this;
  }

  /**
   * Sets the directory for uncommitted blocks beyond {@link #maxUncommittedBytes}; by default
   * {@code clickhouse-blocks} in {@code execution.checkpointing.dir}. A checkpoint or savepoint has
   * only the paths of these files, so the directory must be as durable as the checkpoints.
   *
   * @param directory path or URI of a file system that Flink supports, the same on all TaskManagers
   */
  public ClickHouseSinkBuilder<T> blocksDirectory(String directory) {
    this.blocksDirectory = directory;
    return this;
  }

  /**
   * Sets how many bytes a subtask may keep in {@link #blocksDirectory}; default 10,000,000,000. The
   * job fails if it needs more. It needs the compressed rows of about three checkpoint intervals,
   * or all rows if it takes no checkpoints.
   */
  public ClickHouseSinkBuilder<T> maxBlockFilesBytes(long maxBlockFilesBytes) {
    this.maxBlockFilesBytes = maxBlockFilesBytes;
    return this;
  }

  /**
   * Sets the number of connections over which a subtask commits, 1 to 8; default 1. Applies to
   * {@link DeliveryMode#EXACTLY_ONCE}. With more than one, blocks may arrive out of order. If the
   * stream updates rows, the table's ReplacingMergeTree then needs a version column.
   */
  public ClickHouseSinkBuilder<T> parallelInserts(int parallelInserts) {
    this.parallelInserts = parallelInserts;
    return this;
  }

  /**
   * Sets how long the sink retries before the job fails; default 60 s. No row is lost: the job
   * restarts and retries. In {@link DeliveryMode#EXACTLY_ONCE} all blocks of a checkpoint share one
   * budget. The next checkpoint waits for them, so the budget must be below the job's checkpoint
   * timeout.
   */
  public ClickHouseSinkBuilder<T> retryBudget(Duration retryBudget) {
    this.retryBudget = retryBudget;
    return this;
  }

  /** Sets the timeout of one request, including the table's materialized views; default 20 s. */
  public ClickHouseSinkBuilder<T> requestTimeout(Duration requestTimeout) {
    this.requestTimeout = requestTimeout;
    return this;
  }

  /**
   * Adds a ClickHouse setting to every insert, such as {@code insert_quorum}. {@link #build()}
   * rejects the settings that the delivery guarantee depends on.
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
    Objects.requireNonNull(
        rowMapper, "rowMapper is missing: the function that maps a value to a row");
    SinkSettings settings =
        new SinkSettings(
            ConnectionSettings.parseShards(endpoint).stream().map(this::connection).toList(),
            new TargetTable(database, table, schema, partitionExpression, strictViews),
            deliveryMode,
            BlockLimits.of(maxBlockRows, maxBlockBytes),
            RetryPolicy.withBudget(retryBudget),
            flushInterval,
            maxUncommittedBytes,
            blocksDirectory,
            maxBlockFilesBytes,
            parallelInserts,
            rejectedBlocksDirectory);
    WriterFactory<T> writers = new WriterFactory<>(settings, rowMapper, partitionKey, invalidRows);
    return switch (deliveryMode) {
      case AT_LEAST_ONCE -> new AtLeastOnceSink<>(writers);
      case EXACTLY_ONCE ->
          new ExactlyOnceSink<>(
              writers, UUID.randomUUID(), new AtomicReference<>(JobCheckpoints.UNKNOWN));
    };
  }

  private ConnectionSettings connection(List<URI> replicas) {
    return new ConnectionSettings(
        replicas, user, password, requestTimeout, serverSettings, caCertificate);
  }
}
