package dev.hookline.schema;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.ClientFaultCause;
import com.clickhouse.client.api.ServerException;
import com.clickhouse.client.api.query.QueryResponse;
import com.clickhouse.client.api.query.QuerySettings;
import com.clickhouse.data.ClickHouseFormat;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.Secret;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads ClickHouse as the analyst, with bound parameters and limits of time and size. Thread-safe.
 */
public final class AnalystClient implements AutoCloseable {
  /** A query with a larger result fails. */
  public static final int MOST_ROWS = 10_000;

  private static final int MOST_BYTES = 4 << 20;
  private static final int MOST_QUERIES = 4;
  private static final Duration NETWORK_LIMIT = Duration.ofSeconds(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI url;
  private final Client client;

  /**
   * Creates a client that connects with its first query.
   *
   * @param timeLimit of one query, in whole seconds; it may wait as long for its turn
   */
  public AnalystClient(URI url, String database, Secret password, Duration timeLimit) {
    this.url = url;
    this.client =
        new Client.Builder()
            .addEndpoint(url.toString())
            .setUsername(MigrationSettings.ANALYST)
            .setPassword(password.reveal())
            .setDefaultDatabase(database)
            .setMaxConnections(MOST_QUERIES)
            .setConnectionRequestTimeout(timeLimit.toMillis(), ChronoUnit.MILLIS)
            .setConnectTimeout(NETWORK_LIMIT.toMillis())
            .setSocketTimeout(timeLimit.plus(NETWORK_LIMIT).toMillis())
            // once more on a connection that the server has closed meanwhile
            .setMaxRetries(1)
            .retryOnFailures(ClientFaultCause.NoHttpResponse)
            .compressServerResponse(false)
            .serverSetting("wait_end_of_query", "1")
            .serverSetting("max_execution_time", Long.toString(timeLimit.toSeconds()))
            .serverSetting("max_result_rows", Integer.toString(MOST_ROWS))
            .serverSetting("output_format_json_quote_64bit_integers", "0")
            .build();
  }

  /**
   * Runs a query.
   *
   * @param sql one SELECT, without a format
   * @param parameters values for its parameters such as <code>{org:String}</code>, by name
   * @return an object with meta (name and type of each column) and data (an object for each row)
   * @throws QueryException if there is no result
   */
  @SuppressWarnings("try") // QueryResponse.close() declares Exception, and waits for nothing
  public JsonNode query(String sql, Map<String, String> parameters) {

    try (QueryResponse response =
        client
            .query(sql, bound(parameters), new QuerySettings().setFormat(ClickHouseFormat.JSON))
            .join()) {
      byte[] json = response.getInputStream().readNBytes(MOST_BYTES);
      if (json.length < MOST_BYTES) {
        return JSON.readTree(json);
      }
    } catch (Exception e) {
      throw new QueryException(reason(e), e);
    }
    throw new QueryException("The result is over 4 MiB; choose a shorter time.", null);
  }

  /**
   * Runs a query with a result of any length, and hands over one row at a time.
   *
   * @throws QueryException if the result is missing or cut
   */
  @SuppressWarnings("try")
  public void forEachRow(String sql, Map<String, String> parameters, Consumer<ObjectNode> reader) {
    QuerySettings settings =
        new QuerySettings()
            .setFormat(ClickHouseFormat.JSONEachRow)
            .serverSetting("max_result_rows", "0")
            .serverSetting("output_format_json_validate_utf8", "1")
            .serverSetting("date_time_output_format", "iso");
    RuntimeException ofReader = null;
    try (QueryResponse response = client.query(sql, bound(parameters), settings).join();
        MappingIterator<ObjectNode> rows =
            JSON.readerFor(ObjectNode.class).readValues(response.getInputStream())) {
      while (ofReader == null && rows.hasNextValue()) {
        try {
          reader.accept(rows.nextValue());
        } catch (RuntimeException e) {
          ofReader = e;
        }
      }
    } catch (Exception e) {
      throw new QueryException(reason(e), e);
    }
    if (ofReader != null) {
      throw ofReader;
    }
  }

  private static Map<String, Object> bound(Map<String, String> parameters) {
    Map<String, Object> bound = new HashMap<>();
    parameters.forEach((name, value) -> bound.put(name, escaped(value)));
    return bound;
  }

  private String reason(Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ServerException) {
        return "ClickHouse refused the query: " + cause.getMessage();
      }
    }
    return "ClickHouse at " + url + " does not answer.";
  }

  /** ClickHouse reads a parameter's value as a field of its format TabSeparated. */
  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n");
  }

  @Override
  public void close() {
    client.close();
  }
}
