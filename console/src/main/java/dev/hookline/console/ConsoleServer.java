package dev.hookline.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.console.panel.ParameterException;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.staticfiles.Location;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Serves the files of the web page and the API that it reads. All routes are GET. */
public final class ConsoleServer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int THREADS = 32;
  private static final int MAX_CONNECTIONS = 500;

  /** ECharts needs inline styles. */
  private static final String POLICY =
      "default-src 'self'; style-src 'self' 'unsafe-inline'; object-src 'none'; base-uri 'none';"
          + " form-action 'self'; frame-ancestors 'none'";

  private final AnswerCache answers = new AnswerCache(System::nanoTime);

  private final ClickHouseClient clickhouse;

  private final Javalin server;

  /** Creates a server that does not listen yet. */
  public ConsoleServer(ConsoleConfig config) {
    clickhouse = config.clickhouse().analyst();

    server =
        Javalin.create(
            javalin -> {
              javalin.startup.showJavalinBanner = false;
              javalin.startup.showOldJavalinVersionWarning = false;
              javalin.http.prefer405over404 = true;
              // on loopback it only costs time; elsewhere the proxy compresses
              javalin.http.compressionStrategy = CompressionStrategy.NONE;
              javalin.jetty.host = config.listen().getHostString();
              javalin.jetty.port = config.listen().getPort();
              javalin.jetty.threadPool = new QueuedThreadPool(THREADS, 2);
              javalin.jetty.modifyServer(
                  jetty -> jetty.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, jetty)));
              javalin.staticFiles.add("/web", Location.CLASSPATH);
              addRoutes(javalin, config);
            });
  }

  private void addRoutes(JavalinConfig javalin, ConsoleConfig config) {
    AccessCheck access = new AccessCheck(config.password());

    PanelApi panels = new PanelApi(clickhouse, config.people());
    StatusApi status = new StatusApi(config);
    JsonNode pages = JSON.valueToTree(PanelApi.pages());
    var routes = javalin.routes;
    routes.before(
        request -> {
          request.header("Content-Security-Policy", POLICY);
          request.header("X-Content-Type-Options", "nosniff");
          request.header("Referrer-Policy", "no-referrer");
          if (!request.path().equals("/readyz")) {
            access.check(request);
          }
        });
    routes.get("/readyz", request -> request.result("ok\n"));
    routes.get(
        "/metrics",
        request ->
            request.contentType("text/plain; version=0.0.4").result(status.status().metrics()));
    routes.get(
        "/api/pipeline", request -> send(request, JSON.writeValueAsBytes(status.pipeline())));
    routes.get("/api/alerts", request -> send(request, JSON.writeValueAsBytes(status.alerts())));
    addCached(javalin, "pages", parameters -> pages);
    addCached(javalin, "choices", panels::choices);
    addCached(javalin, "panel", panels::panel);
    addCached(javalin, "explain", panels::explain);
    addCached(javalin, "events", panels::events);
    routes.get(
        "/api/payload",
        request -> send(request, panels.payload(parameters(request)).getBytes(UTF_8)));
    routes.exception(ParameterException.class, (e, request) -> sendError(request, 400, e));
    routes.exception(ClickHouseException.class, (e, request) -> sendError(request, 503, e));
    routes.exception(
        HttpResponseException.class, (e, request) -> sendError(request, e.getStatus(), e));
  }

  private void addCached(
      JavalinConfig javalin, String name, Function<Map<String, String>, Object> endpoint) {
    javalin.routes.get(
        "/api/" + name, request -> send(request, answers.get(name, parameters(request), endpoint)));
  }

  private static Map<String, String> parameters(Context request) {
    Map<String, String> parameters = new HashMap<>();
    request
        .queryParamMap()
        .forEach((name, values) -> values.forEach(value -> parameters.put(name, value)));
    return parameters;
  }

  private static void send(Context request, byte[] json) {
    request.header("Cache-Control", "no-store").contentType("application/json").result(json);
  }

  private static void sendError(Context request, int status, Exception reason) {
    request.status(status).contentType("text/plain; charset=utf-8").result(reason.getMessage());
  }

  /**
   * Starts to listen, also while ClickHouse is down.
   *
   * @return the port
   */
  public int start() {
    return server.start().port();
  }

  @Override
  public void close() {
    server.stop();
  }
}
