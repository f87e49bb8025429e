package dev.hookline.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.gateway.RefusalReader;
import dev.hookline.panels.ApiRequest;
import dev.hookline.panels.ConfiguredSourceReader;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.SqlEditor;
import dev.hookline.server.HttpServers;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.jetty.server.NetworkConnectionLimit;

/** Serves the files of the web page and the API that it reads. All routes are GET. */
public final class ConsoleServer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int THREADS = 32;
  private static final int MAX_CONNECTIONS = 500;

  /** The name of the request attribute that holds the request's {@link PeopleVisibility}. */
  private static final String PEOPLE = "people";

  /** The Content Security Policy. It allows inline styles, because ECharts needs them. */
  private static final String POLICY =
      "default-src 'self'; style-src 'self' 'unsafe-inline'; object-src 'none'; base-uri 'none';"
          + " form-action 'self'; frame-ancestors 'none'";

  private final ResponseCache answers = new ResponseCache(System::nanoTime);

  private final ClickHouseClient clickhouse;

  private final ConfiguredSourceReader configured;
  private final Javalin server;

  /** Creates a server that does not listen yet. */
  public ConsoleServer(ConsoleConfig config) {
    ApplicationPages application = ConsolePlugin.load().pages();
    clickhouse = config.clickhouse().auditor();
    configured = new ConfiguredSourceReader(config.admin().all().get(0));
    Optional<String> sqlEditor =
        config.sqlEditor().map(url -> SqlEditor.address(url, clickhouse.database()));

    server =
        HttpServers.create(
            config.listen(),
            THREADS,
            javalin -> {
              javalin.jetty.modifyServer(
                  jetty -> jetty.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, jetty)));
              addRoutes(javalin, config);
              addEndpoints(javalin, application);
              addWebFiles(javalin, new WebFiles(application, sqlEditor));
            });
  }

  private void addRoutes(JavalinConfig javalin, ConsoleConfig config) {
    AccessCheck access = new AccessCheck(config, clickhouse);
    StatusApi status = new StatusApi(config);
    var routes = javalin.routes;
    routes.before(
        request -> {
          request.header("Content-Security-Policy", POLICY);
          request.header("X-Content-Type-Options", "nosniff");
          request.header("Referrer-Policy", "no-referrer");
          request.attribute(PEOPLE, access.check(request));
        });
    routes.get("/readyz", request -> request.result("ok\n"));
    // Commands print a /sign-in URL that contains the password, which the browser then remembers.
    // Redirecting to an explicit host removes the password from the page's URL and from its links.
    routes.get(
        "/sign-in",
        request -> {
          String query = request.queryString() == null ? "" : "?" + request.queryString();
          request.status(303).header("Location", "//" + request.host() + "/" + query);
        });
    routes.get(
        "/metrics",
        request ->
            request.contentType("text/plain; version=0.0.4").result(status.status().metrics()));
    routes.get(
        "/api/pipeline",
        request -> {
          String org = Objects.requireNonNullElse(request.queryParam("org"), "");
          send(request, JSON.writeValueAsBytes(status.pipeline(org, people(request))));
        });
    routes.get(
        "/api/alerts",
        request -> send(request, JSON.writeValueAsBytes(status.alerts(people(request)))));
    routes.get(
        "/api/refusals",
        request -> {
          ApiRequest call = apiRequest(request);
          send(
              request,
              JSON.writeValueAsBytes(
                  RefusalReader.find(
                      config.admin().all(), call.optional("org"), call.required("q"))));
        });
    routes.before(
        "/api/v1/*", request -> request.queryParamMap().forEach(ConsoleServer::requireOneValue));
    routes.get(
        "/api/payload",
        request -> asJson(request).result(PipelineApi.payload(apiRequest(request))));
    routes.exception(ParameterException.class, (e, request) -> sendError(request, 400, e));
    routes.exception(ClickHouseException.class, (e, request) -> sendError(request, 503, e));
    routes.exception(
        HttpResponseException.class, (e, request) -> sendError(request, e.getStatus(), e));
  }

  /**
   * Adds the routes for static files. They must be added last, because Javalin uses the first route
   * that matches.
   */
  private static void addWebFiles(JavalinConfig javalin, WebFiles files) {
    javalin.routes.get("/", request -> files.send(request, "index.html"));
    javalin.routes.get("/{file}", request -> files.send(request, request.pathParam("file")));
    javalin.routes.get(
        "/echarts/{file}", request -> files.send(request, "echarts/" + request.pathParam("file")));
  }

  /**
   * Rejects a query parameter that does not have exactly one value. Javalin silently drops a value
   * that it cannot decode, and a dropped filter would give wrong numbers.
   */
  private static void requireOneValue(String name, List<String> values) {
    if (values.size() != 1) {
      throw new BadRequestResponse(name + " must be given once, with a URL-encoded value");
    }
  }

  private void addEndpoints(JavalinConfig javalin, ApplicationPages application) {
    Map<String, Function<ApiRequest, Object>> endpoints = new HashMap<>(PipelineApi.endpoints());
    endpoints.putAll(application.endpoints());
    endpoints.forEach(
        (name, endpoint) ->
            javalin.routes.get("/api/" + name, request -> sendCached(request, name, endpoint)));
  }

  private void sendCached(Context request, String name, Function<ApiRequest, Object> endpoint) {
    ApiRequest call = apiRequest(request);
    send(
        request,
        answers.get(name, call.people(), call.parameters(), given -> endpoint.apply(call)));
  }

  private ApiRequest apiRequest(Context request) {
    return new ApiRequest(clickhouse, configured, people(request), parameters(request));
  }

  private static PeopleVisibility people(Context request) {
    return Objects.requireNonNull(request.attribute(PEOPLE));
  }

  private static Map<String, String> parameters(Context request) {
    Map<String, String> parameters = new HashMap<>();
    request
        .queryParamMap()
        .forEach((name, values) -> values.forEach(value -> parameters.put(name, value)));
    return parameters;
  }

  private static void send(Context request, byte[] json) {
    asJson(request).result(json);
  }

  private static Context asJson(Context request) {
    return request.header("Cache-Control", "no-store").contentType("application/json");
  }

  private static void sendError(Context request, int status, Exception reason) {
    if (status == 401) {
      request.header("WWW-Authenticate", "Basic realm=\"Hookline\", charset=\"UTF-8\"");
    } else if (status == 429) {
      request.header("Retry-After", Long.toString(PasswordCheck.LOCKOUT.toSeconds()));
    }
    request.status(status).contentType("text/plain; charset=utf-8").result(reason.getMessage());
  }

  /**
   * Returns the paths of all routes except those for static files, so that a test can request each.
   */
  public List<String> paths() {
    return server.unsafe.internalRouter.allHttpHandlers().stream()
        .filter(route -> route.endpoint.method.isHttpMethod())
        .map(route -> route.endpoint.path)
        .filter(path -> !path.endsWith("{file}"))
        .toList();
  }

  /**
   * Starts listening, even if ClickHouse is down.
   *
   * @return the port that the server listens on
   */
  public int start() {
    return HttpServers.start(server, "listen");
  }

  @Override
  public void close() {
    server.stop();
  }
}
