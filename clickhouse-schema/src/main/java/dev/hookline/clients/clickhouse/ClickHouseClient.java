package dev.hookline.clients.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.hc.core5.http.ContentType.DEFAULT_BINARY;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Http;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.jspecify.annotations.Nullable;

/**
 * A client of ClickHouse's HTTP interface, used by everything except the Flink sink. It does not
 * retry. A failed request or an incomplete result causes a {@link ClickHouseException}.
 * Thread-safe.
 */
public final class ClickHouseClient {

  /** The maximum number of rows in a result of {@link #query}, which fails if there are more. */
  public static final int MAX_ROWS = 10_000;

  /**
   * Starts the name of a database that {@code hookline check} creates on another's server. Its
   * views run as their creator, because Hookline's users are absent there or serve an installation.
   */
  public static final String SCRATCH_PREFIX = "hookline_check_";

  private static final int MAX_RESULT_BYTES = 4 << 20;
  private static final int MAX_ERROR_BYTES = 4_000;
  private static final int MAX_CONCURRENT_QUERIES = 4;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

  /** Added to the socket timeout, so that the server can report its own timeout first. */
  private static final Duration NETWORK_MARGIN = Duration.ofSeconds(2);

  /**
   * Sent with every statement of a user who may write. By default, ClickHouse queues inserts (since
   * 26.3, and later also INSERT SELECT), and since 26.8 writes with a thread for each core, which
   * multiplies the memory and the parts of an insert, and changes the order of its rows.
   */
  private static final Map<String, String> INSERT_SETTINGS =
      Map.of("async_insert", "0", "max_insert_threads", "1");

  /** Allows a string of any length, because a payload may exceed Jackson's default limit. */
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
              .build());

  private final URI url;
  private final String user;
  private final String password;
  private final String database;
  private final Duration timeout;
  private final Map<String, String> commonSettings;
  private final boolean hasServerTimeout;
  private final Optional<ExternalTable> table;
  private final UnaryOperator<String> rewrite;
  private final Semaphore querySlots = new Semaphore(MAX_CONCURRENT_QUERIES, true);

  @SuppressWarnings("ArrayRecordComponent") // it is never compared or handed out
  private record ExternalTable(String name, String structure, String format, byte[] rows) {}

  /** Reads exactly one row of a result in RowBinary. */
  public interface BinaryRowReader {
    void read(DataInputStream in) throws IOException;
  }

  /** Creates a client with a timeout of 5 minutes. */
  public ClickHouseClient(URI url, String user, String password, String database) {
    this(url, user, password, database, DEFAULT_TIMEOUT);
  }

  /**
   * Creates a client. It holds no connection, so it needs no closing.
   *
   * @param url such as {@code http://127.0.0.1:8123}
   * @param timeout how long one statement may take
   */
  public ClickHouseClient(
      URI url, String user, String password, String database, Duration timeout) {
    this(
        url,
        user,
        password,
        database,
        timeout,
        Map.of(),
        /* hasServerTimeout= */ false,
        Optional.empty(),
        UnaryOperator.identity());
  }

  private ClickHouseClient(
      URI url,
      String user,
      String password,
      String database,
      Duration timeout,
      Map<String, String> commonSettings,
      boolean hasServerTimeout,
      Optional<ExternalTable> table,
      UnaryOperator<String> rewrite) {
    this.rewrite = rewrite;
    this.table = table;
    this.hasServerTimeout = hasServerTimeout;
    this.commonSettings = commonSettings;
    this.url = url;
    this.user = user;
    this.password = password;
    this.database = database;
    this.timeout = timeout;
  }

  /** Returns a copy of this client in which each statement has the given timeout. */
  public ClickHouseClient withTimeout(Duration timeout) {
    return new ClickHouseClient(
        url, user, password, database, timeout, commonSettings, hasServerTimeout, table, rewrite);
  }

  /**
   * Returns a copy that sends its timeout as {@code max_execution_time}. Otherwise a statement can
   * keep running after the client has given up, and overlap with its retry.
   */
  public ClickHouseClient withServerTimeout() {
    return new ClickHouseClient(
        url,
        user,
        password,
        database,
        timeout,
        commonSettings,
        /* hasServerTimeout= */ true,
        table,
        rewrite);
  }

  /**
   * Returns a copy of this client that sends the given query settings with every statement. They
   * replace all settings from an earlier call of this method, except for {@code log_comment}.
   */
  public ClickHouseClient withSettings(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(commonSettings);
    all.keySet().retainAll(List.of("log_comment"));
    all.putAll(settings);
    return new ClickHouseClient(
        url, user, password, database, timeout, all, hasServerTimeout, table, rewrite);
  }

  /** Returns a copy of this client that also sends this query setting with every statement. */
  public ClickHouseClient plusSetting(String name, String value) {
    Map<String, String> all = new HashMap<>(commonSettings);
    all.put(name, value);
    return withSettings(all);
  }

  /**
   * Like {@link #plusSetting}, but returns this client if the server does not know the setting or
   * the user may not change it, because every statement would then fail. It asks the server.
   */
  public ClickHouseClient plusSettingIfAllowed(String name, String value) {
    Sql allowed =
        Sql.of("SELECT name FROM system.settings WHERE name = {name:String} AND NOT readonly");
    return strings(allowed.bind("name", name)).isEmpty() ? this : plusSetting(name, value);
  }

  /**
   * Returns a copy that passes strings to each query without the server logging them, so use it for
   * personal data. They are sent as an external table, because query parameters are logged. A query
   * reads them as an array with {@code (SELECT strings FROM private)}.
   */
  public ClickHouseClient withPrivate(List<String> strings) {
    byte[] row = JSON.valueToTree(List.of(strings)).toString().getBytes(UTF_8);
    return withTable("private", "strings Array(String)", "JSONCompactEachRow", row);
  }

  /**
   * Returns a copy that sends an external table with each query.
   *
   * @param structure such as {@code id Int64, name String}
   */
  public ClickHouseClient withTable(String name, String structure, String format, byte[] rows) {
    return new ClickHouseClient(
        url,
        user,
        password,
        database,
        timeout,
        commonSettings,
        hasServerTimeout,
        Optional.of(new ExternalTable(name, structure, format, rows)),
        rewrite);
  }

  /** Returns a copy of this client whose statements run in another database. */
  public ClickHouseClient withDatabase(String name) {
    return new ClickHouseClient(
        url, user, password, name, timeout, commonSettings, hasServerTimeout, table, rewrite);
  }

  /** Returns a copy that passes the text of each statement through a function. */
  public ClickHouseClient withRewrite(UnaryOperator<String> rewrite) {
    return new ClickHouseClient(
        url, user, password, database, timeout, commonSettings, hasServerTimeout, table, rewrite);
  }

  public URI url() {
    return url;
  }

  public String database() {
    return database;
  }

  /**
   * Runs one statement, and returns its result as a stream that the caller closes. If the statement
   * fails after the server has begun to send, reading the stream throws an IOException.
   *
   * @param format the output format, unless the statement has a FORMAT clause
   */
  public InputStream run(Sql sql, String format) {
    // A result that the server buffers on a full disk is silently truncated. We cannot count the
    // rows of an arbitrary format to detect that, so the buffering is turned off.
    return post(sql, format, Map.of("wait_end_of_query", "0")).body();
  }

  /** Runs one statement that has no result. */
  public void execute(Sql sql) {
    text(sql, "TSV");
  }

  /** Like {@link #text(Sql, String)}, for a statement without parameters. */
  public String text(String sql, String format) {
    return text(Sql.of(sql), format);
  }

  /** Runs one statement, and returns its whole result as text in the given output format. */
  public String text(Sql sql, String format) {
    try (InputStream result = run(sql, format)) {
      return new String(result.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /**
   * Inserts rows, and returns once they are stored.
   *
   * @param table the table's name, optionally followed by a list of columns in parentheses
   */
  public void insert(String table, String format, byte[] rows) {
    Map<String, String> settings = Map.of("query", "INSERT INTO " + table + " FORMAT " + format);
    try (InputStream result = post(new ByteArrayEntity(rows, null), "TSV", settings).body()) {
      result.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /**
   * Runs a SELECT whose result fits into memory, and returns its rows.
   *
   * <p>Columns map to record components by name, such as {@code repo_id} to {@code repoId}. An
   * array becomes a List, a map a Map, a named tuple a record, and a time an Instant. A UInt64
   * keeps its bits in a long. NULL, NaN and infinity become null. Invalid UTF-8 becomes U+FFFD.
   *
   * @param type a record; or, for a single column, the type of its values
   * @throws IllegalStateException if the columns' names or values do not match {@code type}
   */
  public <T> List<T> list(Sql sql, Class<T> type) {
    List<T> rows = new ArrayList<>();
    forEach(sql, type, rows::add);
    return rows;
  }

  /** Like {@link #list}, for a SELECT that always has one row. */
  public <T> T one(Sql sql, Class<T> type) {
    return list(sql, type).get(0);
  }

  /** Like {@link #list}, for a single column as text. */
  public List<String> strings(Sql sql) {
    return list(sql, String.class);
  }

  /** Like {@link #list}, but passes each row to the reader as it arrives, to save memory. */
  public <T> void forEach(Sql sql, Class<T> type, Consumer<T> reader) {
    readJsonRows(
        post(sql, "JSONEachRow", RowMapper.settings(type)),
        row -> reader.accept(RowMapper.map(row, type)));
  }

  /**
   * Runs a SELECT for an interactive user, with a timeout that the server enforces. Fails if the
   * result exceeds {@link #MAX_ROWS} rows or 4 MiB. A client runs at most four such queries at
   * once; further calls wait, and fail if the timeout expires first.
   *
   * @return an object with {@code meta} (the columns) and {@code data} (an object for each row)
   */
  public JsonNode query(Sql sql) {
    Map<String, String> settings = querySettings();
    settings.put("max_result_rows", Integer.toString(MAX_ROWS));
    acquireSlot();
    try (InputStream result = post(sql, "JSON", settings).body()) {
      byte[] json = result.readNBytes(MAX_RESULT_BYTES);
      if (json.length == MAX_RESULT_BYTES) {
        throw ClickHouseException.unavailable(
            "The result is over 4 MiB; choose a shorter time range.", null);
      }
      return JSON.readTree(json);
    } catch (IOException e) {
      throw unreachable(e);
    } finally {
      querySlots.release();
    }
  }

  /** Runs a SELECT of any size and with any columns, and passes each row as a JSON object. */
  public void forEachRow(Sql sql, Consumer<ObjectNode> reader) {
    Map<String, String> settings = querySettings();
    settings.put("output_format_json_validate_utf8", "1");
    settings.put("date_time_output_format", "iso");
    readJsonRows(post(sql, "JSONEachRow", settings), row -> reader.accept((ObjectNode) row));
  }

  /** Runs a SELECT of any size, and calls the reader once for each row in RowBinary. */
  public void binaryRows(Sql sql, BinaryRowReader reader) {
    Http.StreamedResponse response = post(sql, "RowBinary", Map.of());
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(response.body(), 1 << 16))) {
      long rows = 0;
      for (in.mark(1); in.read() >= 0; in.mark(1)) {
        in.reset();
        reader.read(in);
        rows++;
      }
      requireAllRows(response, rows);
    } catch (EOFException e) {
      throw truncated("it ends within a row", e);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private Map<String, String> querySettings() {
    Map<String, String> settings = new HashMap<>();
    settings.put("max_execution_time", Long.toString(timeout.toSeconds()));
    settings.put("output_format_json_quote_64bit_integers", "0");
    return settings;
  }

  private void acquireSlot() {
    try {
      if (querySlots.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw ClickHouseException.unavailable(
        "ClickHouse at " + url + " is busy with other queries; try again.", null);
  }

  private void readJsonRows(Http.StreamedResponse response, Consumer<JsonNode> reader) {
    try (InputStream result = response.body();
        JsonParser parser = JSON.createParser(result)) {
      long rows = 0;
      while (parser.nextToken() != null) {
        reader.accept(JSON.readTree(parser));
        rows++;
      }
      requireAllRows(response, rows);
    } catch (JsonProcessingException e) {
      throw truncated(e.getOriginalMessage(), e);
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  /**
   * Fails if fewer rows arrived than the {@code X-ClickHouse-Summary} header reports. A server
   * whose disk is full sends a truncated result with status 200.
   */
  private void requireAllRows(Http.StreamedResponse response, long rows) throws IOException {
    String summary = response.headers().getOrDefault("x-clickhouse-summary", "{}");
    long expectedRows = JSON.readTree(summary).path("result_rows").asLong();
    // A truncated result is never empty, whereas an INSERT sends no rows but has a row count.
    if (rows > 0 && rows < expectedRows) {
      throw truncated(rows + " of " + expectedRows + " rows", null);
    }
  }

  private Http.StreamedResponse post(Sql given, String format, Map<String, String> settings) {
    Sql sql = new Sql(rewrite.apply(given.text()), given.parameters());
    if (table.isPresent()) {
      String name = table.get().name;
      Map<String, String> arguments = new HashMap<>(settings);
      arguments.put(name + "_structure", table.get().structure);
      arguments.put(name + "_format", table.get().format);
      HttpEntity form =
          sql.toForm().addBinaryBody(name, table.get().rows, DEFAULT_BINARY, name).build();
      return post(form, format, arguments);
    }
    String text =
        database.startsWith(SCRATCH_PREFIX)
            ? sql.text().replaceFirst("DEFINER = hookline_\\w+", "DEFINER = CURRENT_USER")
            : sql.text();
    HttpEntity body =
        sql.parameters().isEmpty() ? new StringEntity(text, UTF_8) : sql.toForm().build();
    return post(body, format, settings);
  }

  private Http.StreamedResponse post(
      HttpEntity entity, String format, Map<String, String> settings) {
    Map<String, String> arguments = new TreeMap<>(commonSettings);
    arguments.putAll(settings);
    if (hasServerTimeout) {
      arguments.putIfAbsent("max_execution_time", Long.toString(timeout.toSeconds()));
    }
    if (!user.equals(ClickHouseConfig.ANALYST) && !user.equals(ClickHouseConfig.AUDITOR)) {
      arguments.putAll(INSERT_SETTINGS);
    }
    // With these two settings a failure has an error status, instead of a truncated 200.
    arguments.putIfAbsent("wait_end_of_query", "1");
    arguments.put("http_write_exception_in_output_format", "0");
    // The server buffers this much of a result in memory, and the rest on its disk.
    arguments.put("buffer_size", Integer.toString(MAX_RESULT_BYTES));
    // Otherwise an abandoned read-only query would keep writing temporary files.
    arguments.put("cancel_http_readonly_queries_on_client_close", "1");
    arguments.putIfAbsent("database", database);
    arguments.put("default_format", format);
    StringJoiner uri = new StringJoiner("&", url + "/?", "");
    arguments.forEach(
        (name, value) ->
            uri.add(URLEncoder.encode(name, UTF_8) + "=" + URLEncoder.encode(value, UTF_8)));
    HttpPost request = new HttpPost(uri.toString());
    request.setHeader("Authorization", Http.basicAuthorization(user, password));
    request.setEntity(entity);
    try {
      Http.StreamedResponse response = Http.send(request, timeout.plus(NETWORK_MARGIN));
      if (response.status() == 200) {
        return response;
      }
      try (InputStream body = response.body()) {
        String error = new String(body.readNBytes(MAX_ERROR_BYTES), UTF_8).strip();
        throw ClickHouseException.ofResponse(url, user, response, error);
      }
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private ClickHouseException truncated(String detail, @Nullable IOException cause) {
    return ClickHouseException.unavailable(
        "ClickHouse at %s sent an incomplete result (%s); check that its disk is not full"
            .formatted(url, detail),
        cause);
  }

  private ClickHouseException unreachable(IOException cause) {
    return ClickHouseException.unavailable(
        "ClickHouse at " + url + " does not respond: " + cause.getMessage(), cause);
  }
}
