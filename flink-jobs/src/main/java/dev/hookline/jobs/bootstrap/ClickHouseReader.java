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
import java.util.concurrent.TimeUnit;
import org.apache.flink.util.function.ThrowingConsumer;

/** Runs the job's own queries, each on a new connection. */
public final class ClickHouseReader implements Serializable {
  private static final long serialVersionUID = 1L;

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

  /** Creates a reader, without contacting ClickHouse. */
  public ClickHouseReader(JobConfig.ClickHouse server, Duration timeout) {
    this.url = server.url().toString();
    this.user = server.user();
    this.password = server.password().map(Secret::reveal).orElse("");
    this.database = server.database();
    this.timeout = timeout;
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

  @SuppressWarnings("try") // Records.close() is declared to throw Exception
  void query(
      String sql, Map<String, Object> parameters, ThrowingConsumer<GenericRecord, Exception> action)
      throws Exception {
    // With wait_end_of_query, a failed query returns an error status instead of a truncated result.
    QuerySettings settings = new QuerySettings().serverSetting("wait_end_of_query", "1");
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
