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
 * Builds a {@link ClickHouseSink}. You must set {@link #endpoint}, {@link #table}, {@link
 * #deliveryMode}, and either {@link #mapping} or both {@link #schema} and {@link #rowMapper}. All
 * other settings are optional.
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
   * Sets the URL of the server's HTTP interface, including the port, such as {@code
   * http://127.0.0.1:8123} or {@code https://clickhouse.example.com:8443}.
   *
   * <p>For a replicated table, list the replicas separated by commas. The sink uses one replica
   * until a request fails, and then the next. For a Distributed table, list all shards in the order
   * of {@code system.clusters}, separated by semicolons: {@code
   * http://a1:8123,http://a2:8123;http://b1:8123,http://b2:8123}.
   */
  public ClickHouseSinkBuilder<T> endpoint(String endpoint) {
    this.endpoint = endpoint;
    return this;
  }

  /** Sets the ClickHouse user, which is {@code default} unless set. */
  public ClickHouseSinkBuilder<T> user(String user) {
    this.user = user;
    return this;
  }

  /** Sets the user's password, which is empty by default. It is never logged. */
  public ClickHouseSinkBuilder<T> password(String password) {
    this.password = new HiddenPassword(password);
    return this;
  }

  /**
   * Sets the only CA certificate to trust for HTTPS. By default the JVM's trust store is used.
   *
   * @param path the path of a PEM file, which must exist on every TaskManager
   */
  public ClickHouseSinkBuilder<T> caCertificate(String path) {
    this.caCertificate = path;
    return this;
  }

  /** Sets the database of the target table, which is {@code default} unless set. */
  public ClickHouseSinkBuilder<T> database(String database) {
    this.database = database;
    return this;
  }

  /** Sets the name of the target table, without its database. */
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
   * Sets both the schema and the row mapper from the components of a Java record.
   *
   * @throws IllegalArgumentException if a component has no ClickHouse type
   */
  public ClickHouseSinkBuilder<T> mapping(RecordMapping<T> mapping) {
    return schema(mapping.schema()).rowMapper(mapping.rowMapper());
  }

  /**
   * Tells the sink how to compute the partition of a row. You need this only if the sink cannot
   * evaluate the table's PARTITION BY itself, as with {@code id % 4}.
   *
   * @param expression the table's PARTITION BY, which is compared with the server's on startup
   * @param key must return different keys for rows of different partitions
   * @throws IllegalArgumentException if the expression is blank
   */
  public ClickHouseSinkBuilder<T> partitionedBy(String expression, PartitionKey<T> key) {
    if (expression.isBlank()) {
      throw new IllegalArgumentException("the partition key is empty: use unpartitioned()");
    }
    this.partitionExpression = expression.strip();
    this.partitionKey = Objects.requireNonNull(key, "key");
    return this;
  }

  /** Declares that the table has no PARTITION BY, which is validated on startup. */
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
   * Limits the validation on startup to these materialized views. By default all views are
   * validated. Any other view may count a block twice or miss it, which {@link
   * ClickHouseSink#inexactViews()} reports.
   *
   * @param names views in the table's database, without the database name
   */
  public ClickHouseSinkBuilder<T> strictViews(Set<String> names) {
    this.strictViews = Set.copyOf(names);
    return this;
  }

  /**
   * Sets a side output for invalid rows, which otherwise fail the job. The stream must then pass
   * through {@link ClickHouseSink#validation()} before it reaches the sink.
   */
  public ClickHouseSinkBuilder<T> invalidRowOutput(OutputTag<InvalidRow<T>> tag) {
    this.invalidRows = Objects.requireNonNull(tag, "tag");
    return this;
  }

  /**
   * Sets a directory in which to save the blocks that the server rejects. By default they are not
   * saved, and an operator then cannot skip such a block.
   *
   * @param directory a path or URI in a file system that Flink supports
   */
  public ClickHouseSinkBuilder<T> rejectedBlocksDirectory(String directory) {
    this.rejectedBlocksDirectory = directory;
    return this;
  }

  /** Sets the maximum number of rows in a block, from 1 to 1,048,449. The default is 50,000. */
  public ClickHouseSinkBuilder<T> maxBlockRows(int maxBlockRows) {
    this.maxBlockRows = maxBlockRows;
    return this;
  }

  /**
   * Sets the maximum uncompressed size of a block in bytes, which also limits the size of a row.
   * The range is 1,024 to 268,402,944, and the default is 8,000,000.
   *
   * <p>A block is sealed earlier if it reaches 8,000,000 compressed bytes. If all open blocks of a
   * subtask together exceed twice this setting after compression, the largest is sealed.
   */
  public ClickHouseSinkBuilder<T> maxBlockBytes(int maxBlockBytes) {
    this.maxBlockBytes = maxBlockBytes;
    return this;
  }

  /**
   * Sets the maximum time for which a row is buffered between checkpoints. The default is 1 s.
   * Applies only to {@link DeliveryMode#AT_LEAST_ONCE}.
   */
  public ClickHouseSinkBuilder<T> flushInterval(Duration flushInterval) {
    this.flushInterval = flushInterval;
    return this;
  }

  /**
   * Sets how many compressed bytes of uncommitted blocks a subtask keeps in memory, and so in
   * Flink's checkpoints. Further blocks go to files in {@link #blocksDirectory}. The default is
   * 24,000,000, of which a single checkpoint may use half. Applies only to {@link
   * DeliveryMode#EXACTLY_ONCE}.
   *
   * <p>Allow about four times this size in TaskManager heap, because Flink copies the blocks during
   * a checkpoint.
   */
  public ClickHouseSinkBuilder<T> maxUncommittedBytes(long maxUncommittedBytes) {
    this.maxUncommittedBytes = maxUncommittedBytes;
    return this;
  }

  /**
   * Sets the directory for uncommitted blocks that exceed {@link #maxUncommittedBytes}. The default
   * is {@code clickhouse-blocks} in {@code execution.checkpointing.dir}. A checkpoint or savepoint
   * stores only the paths of these files, so the directory must be as durable as the checkpoints.
   * An exactly-once job without checkpoints also records its commit there, and is refused without a
   * directory.
   *
   * @param directory a path or URI in a file system that Flink supports, shared by all TaskManagers
   */
  public ClickHouseSinkBuilder<T> blocksDirectory(String directory) {
    this.blocksDirectory = directory;
    return this;
  }

  /**
   * Sets how many bytes a subtask may keep in {@link #blocksDirectory} before the job fails. The
   * default is 10,000,000,000. Allow for the compressed rows of about three checkpoint intervals,
   * or for all rows if the job takes no checkpoints.
   */
  public ClickHouseSinkBuilder<T> maxBlockFilesBytes(long maxBlockFilesBytes) {
    this.maxBlockFilesBytes = maxBlockFilesBytes;
    return this;
  }

  /**
   * Sets the number of connections over which a subtask inserts its blocks, from 1 to 8. The
   * default is 1. Applies only to {@link DeliveryMode#EXACTLY_ONCE}.
   *
   * <p>With more than one connection, blocks can arrive out of order, so a stream that updates rows
   * needs a ReplacingMergeTree with a version column.
   */
  public ClickHouseSinkBuilder<T> parallelInserts(int parallelInserts) {
    this.parallelInserts = parallelInserts;
    return this;
  }

  /**
   * Sets how long the sink retries failed requests before it fails the job. The default is 60 s. No
   * row is lost in that case, because the job tries again after its restart.
   *
   * <p>With {@link DeliveryMode#EXACTLY_ONCE}, the blocks of a checkpoint share one budget. The
   * next checkpoint waits for them, so keep the budget below the job's checkpoint timeout.
   */
  public ClickHouseSinkBuilder<T> retryBudget(Duration retryBudget) {
    this.retryBudget = retryBudget;
    return this;
  }

  /**
   * Sets the timeout of one request, which for an insert includes the time that the materialized
   * views take. The default is 20 s.
   */
  public ClickHouseSinkBuilder<T> requestTimeout(Duration requestTimeout) {
    this.requestTimeout = requestTimeout;
    return this;
  }

  /**
   * Adds a ClickHouse setting to every insert, such as {@code insert_quorum}. If the delivery
   * guarantee depends on the setting, as it does on {@code async_insert}, {@link #build()} rejects
   * it.
   */
  public ClickHouseSinkBuilder<T> serverSetting(String name, String value) {
    serverSettings.put(name, value);
    return this;
  }

  /**
   * Builds the sink, without connecting to the server.
   *
   * @throws IllegalArgumentException if a value is malformed or out of range, or a server setting
   *     is reserved
   * @throws NullPointerException if a required setting is missing; the message names it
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
