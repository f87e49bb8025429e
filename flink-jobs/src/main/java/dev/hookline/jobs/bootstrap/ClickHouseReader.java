package dev.hookline.jobs.bootstrap;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.query.GenericRecord;
import com.clickhouse.client.api.query.QuerySettings;
import com.clickhouse.client.api.query.Records;
import dev.hookline.config.Secret;
import dev.hookline.jobs.JobConfig;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.time.Deadline;
import org.apache.flink.util.function.ThrowingConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the job's own queries, each on a new connection. */
public final class ClickHouseReader implements Serializable {
  private static final long serialVersionUID = 1L;

  /** The server's default for {@code max_query_size}, in bytes. */
  private static final int DEFAULT_MAX_QUERY_SIZE = 256 * 1024;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Logger LOG = LoggerFactory.getLogger(ClickHouseReader.class);

  private static final String IS_REPLICATED =
      """
      SELECT name FROM system.tables
      WHERE database = currentDatabase() AND name = {table:String} AND startsWith(engine, 'Replicated')""";

  private static final String DEFINITIONS =
      """
      SELECT toString(sum(cityHash64(uuid, database, name, create_table_query, arraySort(dependencies_table)))) AS version
      FROM system.tables WHERE database NOT IN ('system', 'information_schema', 'INFORMATION_SCHEMA')""";

  private final String url;
  private final String user;
  private final String password;
  private final String database;
  private final Duration timeout;
  private final Duration retryBudget;

  /** Creates a reader, without contacting ClickHouse. */
  public ClickHouseReader(JobConfig.ClickHouse server, Duration timeout) {
    this.url = server.url().toString();
    this.user = server.user();
    this.password = server.password().map(Secret::reveal).orElse("");
    this.database = server.database();
    this.timeout = timeout;
    this.retryBudget = server.retryBudget();
  }

  /**
   * Returns a text that changes with any table or view that the job can see, and with the list of a
   * table's views.
   */
  public String versionOfDefinitions() throws IOException {
    try (Client client = connect()) {
      return client.queryAll(DEFINITIONS).get(0).getString("version");
    } catch (RuntimeException e) {
      throw new IOException("cannot list the tables at " + url, e);
    }
  }

  /** If the table is replicated, waits until this replica has the rows of the others. */
  void syncReplica(String table) throws Exception {
    try (Client client = connect()) {
      if (!client.queryAll(IS_REPLICATED, Map.of("table", table)).isEmpty()) {
        client.queryAll("SYSTEM SYNC REPLICA " + table + " LIGHTWEIGHT");
      }
    }
  }

  /**
   * Runs queries, and retries them for as long as the sinks would.
   *
   * @param subject what the queries read, for messages
   */
  <T> T retry(String subject, Callable<T> queries) throws IOException, InterruptedException {
    Deadline deadline = Deadline.fromNow(retryBudget);
    while (true) {
      try {
        return queries.call();
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        if (deadline.isOverdue()) {
          throw new IOException("cannot read from ClickHouse " + subject, e);
        }
        LOG.warn("cannot read {}, retrying: {}", subject, e.toString());
        Thread.sleep(RETRY_DELAY.toMillis());
      }
    }
  }

  @SuppressWarnings("try") // Records.close() is declared to throw Exception
  void query(
      String sql, Map<String, Object> parameters, ThrowingConsumer<GenericRecord, Exception> action)
      throws Exception {
    // With wait_end_of_query, a failed query returns an error status instead of a truncated result.
    QuerySettings settings = new QuerySettings().serverSetting("wait_end_of_query", "1");
    settings.serverSetting(
        "max_query_size", Integer.toString(DEFAULT_MAX_QUERY_SIZE + sql.length()));
    try (Client client = connect();
        Records rows =
            client
                .queryRecords(sql, parameters, settings)
                .get(timeout.toSeconds(), TimeUnit.SECONDS)) {
      long received = 0;
      for (GenericRecord row : rows) {
        action.accept(row);
        received++;
      }
      // The server buffers the result on disk, and if that disk is full, it omits rows without
      // reporting an error. So compare the number of rows with the server's own count.
      if (received < rows.getResultRows()) {
        throw new IOException(
            "ClickHouse at %s sent an incomplete result (%s of %s rows); check that its disk is not full"
                .formatted(url, received, rows.getResultRows()));
      }
    }
  }

  private Client connect() {
    return new Client.Builder()
        .addEndpoint(url)
        .setUsername(user)
        .setPassword(password)
        .setDefaultDatabase(database)
        .setConnectTimeout(JobConfig.ClickHouse.REQUEST_TIMEOUT.toMillis())
        .setSocketTimeout(timeout.toMillis())
        .build();
  }
}
