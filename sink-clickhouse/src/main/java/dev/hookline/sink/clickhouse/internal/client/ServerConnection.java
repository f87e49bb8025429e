package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.ClientFaultCause;
import com.clickhouse.client.api.DataStreamWriter;
import com.clickhouse.client.api.insert.InsertSettings;
import com.clickhouse.client.api.query.GenericRecord;
import com.clickhouse.client.api.query.QuerySettings;
import com.clickhouse.data.ClickHouseFormat;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A task's connection to one server at a time, through ClickHouse's client-v2. Each request ends
 * within {@code requestTimeout}.
 *
 * <p>The client uses blocking sockets, and neither an interrupt nor a read timeout can end a write
 * to a server that has stopped reading, such as a paused process. Each request therefore runs in a
 * separate thread while the task waits. On a timeout or an interrupt, the task closes the client,
 * which closes the sockets and so ends the thread.
 *
 * <p>Only one thread at a time may make requests, but any thread may call {@link #close()}.
 */
public final class ServerConnection implements BlockStore, AutoCloseable {
  /**
   * One thread serves the current request, and the others are for aborted requests that have not
   * ended yet. If all threads hang, for example in a DNS lookup, the next attempt fails
   * immediately.
   */
  static final int MAX_THREADS = 4;

  /** After this time without a request, thread and socket are released. */
  public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /** The server's error for a header whose columns or types differ from the table's. */
  public static final int INCORRECT_DATA = 117;

  private final ConnectionSettings settings;
  private final TargetTable target;
  private final BlockFinder finder;
  private final ThreadPoolExecutor requests =
      new ThreadPoolExecutor(
          0,
          MAX_THREADS,
          IDLE_TIMEOUT.toSeconds(),
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          work -> {
            Thread thread =
                new Thread(
                    () -> {
                      work.run();
                      closeClientIfIdle();
                    },
                    "clickhouse-sink-request");
            thread.setDaemon(true);
            return thread;
          });
  private boolean sendDeduplicateInsert;
  private boolean materializedBlock;

  /**
   * Whether the last block had to be converted to the table's types, in which case the next one
   * probably must be too.
   */
  private boolean converts;

  private int replica;
  private Client client;
  private boolean closed;

  /** Creates a connection for inserts into {@code target}. It connects on the first request. */
  public ServerConnection(ConnectionSettings settings, TargetTable target) {
    this.settings = settings;
    this.target = target;
    this.finder = new BlockFinder(this, target.database(), target.table());
  }

  /** The address of the current replica. */
  public synchronized URI endpoint() {
    return settings.replicas().get(replica);
  }

  /**
   * Sends further requests to the next replica, if there are several. Call this only between
   * attempts, because within an attempt the search for a block must reach the replica that was just
   * synced.
   */
  public synchronized void switchReplica() {
    if (hasReplicas()) {
      replica = (replica + 1) % settings.replicas().size();
      closeClient();
    }
  }

  /** Whether the sink lists several URLs for this shard. */
  public boolean hasReplicas() {
    return settings.replicas().size() > 1;
  }

  /**
   * Sets whether each insert sends {@link ReservedSettings#DEDUPLICATE_INSERT}, which older servers
   * reject.
   */
  public void sendDeduplicateInsert(boolean send) {
    this.sendDeduplicateInsert = send;
  }

  /** Sets whether {@code ingest_block} is MATERIALIZED, so that each insert must name it. */
  public void materializedBlock(boolean materialized) {
    this.materializedBlock = materialized;
  }

  /**
   * Runs a statement and returns its rows.
   *
   * @param parameters the value of each <code>{name:Type}</code>: a string, a number, or a
   *     collection of strings
   * @throws QueryFailedException if the server rejects the statement or does not respond
   */
  public List<GenericRecord> query(String sql, Map<String, ?> parameters)
      throws QueryFailedException, InterruptedException {
    QuerySettings overrides = new QuerySettings();
    ReservedSettings.forQueries().forEach(overrides::serverSetting);
    try {
      return await(() -> client().queryAll(sql, new HashMap<>(parameters), overrides));
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      throw new QueryFailedException(classify(e));
    }
  }

  /**
   * Classifies an exception from {@link #await}. A request that the thread pool rejected was never
   * sent, so it is retryable.
   */
  private static Failed classify(Exception failure) {
    if (failure instanceof RejectedExecutionException) {
      return new Failed(FailureKind.RETRYABLE, 0, failure);
    }
    return FailureClassifier.classify(
        failure instanceof ExecutionException ? failure.getCause() : failure);
  }

  @Override
  public boolean contains(SealedBlock block) throws QueryFailedException, InterruptedException {
    return finder.contains(block);
  }

  @Override
  public BlockFinder.Found findRecent(SealedBlock block)
      throws QueryFailedException, InterruptedException {
    return finder.findRecent(block);
  }

  @Override
  public void syncReplica() throws QueryFailedException, InterruptedException {
    query("SYSTEM SYNC REPLICA " + target.quoted() + " LIGHTWEIGHT", Map.of());
  }

  @Override
  public TableState stateSince(SealedBlock block)
      throws QueryFailedException, InterruptedException {
    return TableState.read(this, target, settings.serverSettings(), block);
  }

  @Override
  public InsertOutcome insert(SealedBlock block, String deduplicationToken)
      throws InterruptedException {
    String table = materializedBlock ? target.quotedWithColumns() : target.quoted();
    InsertTarget direct = new InsertTarget(table, Map.of());
    try {
      Optional<InsertTarget> converting =
          converts ? InsertTarget.converting(this, target, block) : Optional.empty();
      InsertOutcome outcome = insert(converting.orElse(direct), block, deduplicationToken);
      if (converting.isEmpty()
          && outcome instanceof Failed failed
          && failed.code() == INCORRECT_DATA) {
        converting = InsertTarget.converting(this, target, block);
        if (converting.isPresent()) {
          outcome = insert(converting.get(), block, deduplicationToken);
        }
      }
      converts = converting.isPresent();
      return outcome;
    } catch (QueryFailedException e) {
      return e.asOutcome();
    }
  }

  private InsertOutcome insert(InsertTarget into, SealedBlock block, String deduplicationToken)
      throws InterruptedException {
    InsertSettings insertSettings = settingsFor(block, deduplicationToken);
    into.settings().forEach(insertSettings::serverSetting);
    try {
      return await(
          () -> {
            client()
                .insert(
                    into.clause(),
                    bytesOf(block),
                    ClickHouseFormat.RowBinaryWithNamesAndTypes,
                    insertSettings)
                .get()
                .close();
            return new Written();
          });
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      return classify(e);
    }
  }

  /**
   * Returns a writer that sends the whole block on every call. With a stream, a request repeated by
   * the client would send an empty body under the block's token.
   */
  private static DataStreamWriter bytesOf(SealedBlock block) {
    return new DataStreamWriter() {
      @Override
      public void onOutput(OutputStream out) throws IOException {
        out.write(block.frame());
        out.close();
      }

      @Override
      public void onRetry() {
        // Nothing to reset, because onOutput is stateless.
      }
    };
  }

  private InsertSettings settingsFor(SealedBlock block, String deduplicationToken) {
    InsertSettings insert = new InsertSettings();
    settings.serverSettings().forEach(insert::serverSetting);
    ReservedSettings.sent().forEach(insert::serverSetting);
    ReservedSettings.unfiltered().forEach(insert::serverSetting);
    if (CodecResolver.containsJson(target.schema())) {
      insert.serverSetting(ReservedSettings.JSON_AS_TEXT, "1");
    }
    if (materializedBlock) {
      insert.serverSetting("insert_allow_materialized_columns", "1");
    }
    if (sendDeduplicateInsert) {
      insert.serverSetting(ReservedSettings.DEDUPLICATE_INSERT, "enable");
    }
    // Each attempt needs a new query id, because the server rejects the id of a query that is still
    // running.
    return insert
        .setQueryId(block.token() + "_" + UUID.randomUUID())
        .setDeduplicationToken(deduplicationToken)
        .appCompressedData(true, "lz4");
  }

  private <R> R await(Callable<R> request)
      throws ExecutionException, TimeoutException, InterruptedException {
    Future<R> response = requests.submit(request);
    boolean ended = false;
    try {
      R result = response.get(settings.requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
      ended = true;
      return result;
    } catch (ExecutionException e) {
      ended = true;
      throw e;
    } catch (TimeoutException e) {
      TimeoutException withTimeout =
          new TimeoutException("no response within requestTimeout " + settings.requestTimeout());
      withTimeout.initCause(e);
      throw withTimeout;
    } finally {
      if (!ended) {
        abort(response);
      }
    }
  }

  private synchronized void abort(Future<?> response) {
    response.cancel(true);
    closeClient();
  }

  private synchronized Client client() {
    if (closed) {
      // The task ended just before this request started.
      throw new IllegalStateException("the connection is closed");
    }
    if (client == null) {
      long requestTimeout = settings.requestTimeout().toMillis();
      long connectTimeout = Math.min(CONNECT_TIMEOUT.toMillis(), requestTimeout);
      Client.Builder builder =
          new Client.Builder()
              .addEndpoint(endpoint().toString())
              .setUsername(settings.user())
              .setPassword(settings.password().reveal())
              .setDefaultDatabase(target.database())
              .setConnectTimeout(connectTimeout, ChronoUnit.MILLIS)
              .setConnectionRequestTimeout(connectTimeout, ChronoUnit.MILLIS)
              .setSocketTimeout(requestTimeout, ChronoUnit.MILLIS)
              .setExecutionTimeout(requestTimeout, ChronoUnit.MILLIS)
              // The client's own retries have no backoff.
              .setMaxRetries(0)
              .retryOnFailures(ClientFaultCause.None)
              .compressClientRequest(false)
              .compressServerResponse(false)
              .useAsyncRequests(false)
              // Query parameters go into the body, so that only an insert's URL names the table.
              .useHttpFormDataForQuery(true)
              // By default the server buffers a result on disk, and if that disk is full, it
              // responds with 200 and no rows. So buffer in memory.
              .serverSetting("buffer_size", Integer.toString(1 << 20))
              .setClientName("hookline-sink");
      if (!settings.caCertificate().isEmpty()) {
        builder.setRootCertificate(settings.caCertificate());
      }
      client = builder.build();
    }
    return client;
  }

  /**
   * Closes the client when the last request thread has left the pool. That is safe, because a new
   * request's thread joins the pool before it gets the client.
   */
  private synchronized void closeClientIfIdle() {
    if (requests.getPoolSize() == 0) {
      closeClient();
    }
  }

  private void closeClient() {
    if (client != null) {
      client.close();
      client = null;
    }
  }

  /** Aborts a running request. */
  @Override
  public synchronized void close() {
    closed = true;
    requests.shutdownNow();
    closeClient();
  }
}
