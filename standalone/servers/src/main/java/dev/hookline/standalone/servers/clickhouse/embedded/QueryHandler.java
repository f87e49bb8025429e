package dev.hookline.standalone.servers.clickhouse.embedded;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Handles one request of ClickHouse's HTTP interface, on a connection of its own. */
final class QueryHandler implements HttpHandler {
  /** The most queries at a time; further ones wait up to {@link #QUEUE_LIMIT}. */
  private static final int MAX_QUERIES = 16;

  private static final Duration QUEUE_LIMIT = Duration.ofSeconds(30);
  private static final int PIECE_BYTES = 256 * 1024;

  /** Limits for queries that set none. */
  private static final Map<String, String> DEFAULT_SETTINGS =
      Map.of(
          "max_execution_time", "600",
          "max_memory_usage", "1500000000",
          "max_bytes_before_external_group_by", "700000000",
          "max_result_bytes", "4000000000");

  private final Engine engine;
  private final Accounts accounts;
  private final Path results;
  private final Semaphore running = new Semaphore(MAX_QUERIES, true);

  /**
   * Serves an engine.
   *
   * @param results the folder for temporary result files
   */
  QueryHandler(Engine engine, Accounts accounts, Path results) {
    this.engine = engine;
    this.accounts = accounts;
    this.results = results;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      ResponseWriter response = new ResponseWriter(exchange);
      try {
        serve(exchange, response);
      } catch (EngineException e) {
        response.error(e, engine.version());
      } catch (IOException e) {
        EmbeddedClickHouseMain.log("A request or response was cut: " + e);
        // If the connection is gone, this fails too.
        response.error(
            new EngineException(
                EngineException.CANNOT_READ_ALL_DATA,
                "CANNOT_READ_ALL_DATA",
                "Cannot read the body: " + e.getMessage()),
            engine.version());
      } catch (RuntimeException e) {
        EmbeddedClickHouseMain.log("A request failed unexpectedly", e);
        response.error(EngineException.of("Unexpected failure: " + e), engine.version());
      }
    }
  }

  private void serve(HttpExchange exchange, ResponseWriter response)
      throws IOException, EngineException {
    RequestParameters parameters = RequestParameters.of(exchange);
    response.describe(parameters.queryId(), engine.timezone());
    String path = exchange.getRequestURI().getPath();
    boolean post = exchange.getRequestMethod().equals("POST");
    if (path.equals("/ping") || (path.equals("/") && !post && parameters.query().isEmpty())) {
      response.ping();
      return;
    }
    if (!path.equals("/")) {
      throw new EngineException(47, "UNKNOWN_IDENTIFIER", "There is no handler for " + path);
    }
    Accounts.Account account = parameters.authenticate(accounts);
    // Like a server: a GET request only reads, but may change settings (readonly = 2).
    String readOnly = account.readOnly() ? "1" : post ? "" : "2";
    acquire();
    try {
      query(exchange, response, parameters, readOnly);
    } finally {
      running.release();
    }
  }

  private void query(
      HttpExchange exchange, ResponseWriter response, RequestParameters parameters, String readOnly)
      throws IOException, EngineException {
    RequestBody body = RequestBody.of(exchange.getRequestBody(), parameters);
    StatementSource source = StatementSource.read(parameters, body.plain());
    try (EngineSession session = engine.connect()) {
      if (parameters.database().isPresent()) {
        session.use(parameters.database().get());
      }
      applySettings(session, parameters, readOnly);
      if (source.hasRows()) {
        response.done(insert(session, source, body));
        return;
      }
      EngineSession.Analysis analysis = session.analyse(source.statement());
      if (analysis.statements() > 1) {
        throw EngineException.multiStatement();
      }
      ReadShape shape = ReadShape.of(source.statement());
      if (shape.intoOutfile()) {
        throw EngineException.notImplemented("INTO OUTFILE is not allowed");
      }
      if (analysis.readsOnly()) {
        read(session, shape, parameters, response);
      } else if (!readOnly.isEmpty() && analysis.statements() == 1) {
        // The engine allows KILL and SYSTEM with readonly: on a server the user has no grant.
        throw new EngineException(
            EngineException.READONLY, "READONLY", "Cannot execute query in readonly mode.");
      } else {
        response.done(session.run(source.statement()));
      }
    }
  }

  private static void applySettings(
      EngineSession session, RequestParameters parameters, String readOnly) throws EngineException {
    Map<String, String> settings = new LinkedHashMap<>(DEFAULT_SETTINGS);
    settings.putAll(parameters.settings());
    String asked = settings.remove("readonly");
    session.set(settings);
    if (!readOnly.isEmpty()) {
      session.set(Map.of("readonly", readOnly));
    } else if (asked != null) {
      session.set(Map.of("readonly", asked));
    }
  }

  private static EngineResult insert(
      EngineSession session, StatementSource source, RequestBody body)
      throws IOException, EngineException {
    try (InsertStream stream = session.insert(source.statement(), source.rowFormat())) {
      byte[] piece = new byte[PIECE_BYTES];
      // If a read fails, closing the stream aborts the insert: rows of a cut body are not stored.
      for (int n = source.rows().readNBytes(piece, 0, PIECE_BYTES);
          n > 0;
          n = source.rows().readNBytes(piece, 0, PIECE_BYTES)) {
        stream.append(piece, n);
      }
      body.requireEnd();
      return stream.finish();
    }
  }

  private void read(
      EngineSession session, ReadShape shape, RequestParameters parameters, ResponseWriter response)
      throws IOException, EngineException {
    String defaultFormat = parameters.defaultFormat().orElse("TabSeparated");
    String format = shape.format() == null ? defaultFormat : shape.format();
    try (ResultFile file = ResultFile.in(results)) {
      EngineResult result = session.run(shape.intoFile(file.path(), defaultFormat));
      response.result(result, file, format, parameters.flag("compress"));
    }
  }

  /** Waits until no request runs; false if that takes longer than the limit. */
  boolean awaitIdle(Duration limit) {
    try {
      return running.tryAcquire(MAX_QUERIES, limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void acquire() throws EngineException {
    try {
      if (running.tryAcquire(QUEUE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new EngineException(
        EngineException.TOO_MANY_SIMULTANEOUS_QUERIES,
        "TOO_MANY_SIMULTANEOUS_QUERIES",
        "Too many simultaneous queries. Maximum: " + MAX_QUERIES);
  }
}
