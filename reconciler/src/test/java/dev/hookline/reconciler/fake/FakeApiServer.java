package dev.hookline.reconciler.fake;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Settings;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.GitHubApi;
import dev.hookline.simulator.organisation.Webhook;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A fake of GitHub's API for hooks, their deliveries and Apps. It has a clock of its own, which the
 * client's sleeps advance. {@link ApiDescriptions} checks its responses.
 */
@SuppressWarnings("this-escape") // no route is called before the server starts
public class FakeApiServer implements Sleeper, AutoCloseable {
  public static final String TOKEN = "a-token";
  public static final ObjectMapper JSON = new ObjectMapper();

  private static final int MAX_EXCHANGES = 3_000;

  public final GitHubHooks hooks = new GitHubHooks(this);
  public final GitHubApp app = new GitHubApp(this);

  /** The first requests, with their responses. */
  public final List<Exchange> exchanges = Collections.synchronizedList(new ArrayList<>());

  /** A test's interceptor, which sees each request first and returns true if it has responded. */
  public volatile Predicate<Context> fault = request -> false;

  public volatile int pageSize = 100;
  public volatile int requestsPerHour = 5_000;
  public final AtomicInteger requests = new AtomicInteger();
  public final AtomicInteger requestsOverTheLimit = new AtomicInteger();

  private final Map<String, Function<Context, JsonNode>> routes = new LinkedHashMap<>();
  private final Map<String, JsonNode> repositories = new LinkedHashMap<>();

  /**
   * The server. It starts at the first call of {@link #url}, so a subclass can add routes first.
   */
  private final AtomicReference<Javalin> server = new AtomicReference<>();

  private Instant now;
  private Instant limitResetsAt = Instant.MIN;
  private int remaining;

  /** A request by its route, such as {@code GET /orgs/{org}}, and the response. */
  public record Exchange(
      String route, Set<String> parameters, String body, int status, JsonNode response) {}

  public interface Routes {
    void add(String route, Function<Context, JsonNode> response);
  }

  public FakeApiServer(Instant now) {
    this.now = now;
    hooks.register(routes::put);
    app.register(routes::put);
    routes.put("GET /orgs/{org}", request -> object("login", request.pathParam("org")));
    routes.put("GET /orgs/{org}/repos", request -> page(request, repositories.values().stream()));
    // A test answers these requests through the 'fault' field.
    routes.put("POST /graphql", request -> object());
    routes.put("GET /api/v1/*", request -> object());
    routes.put(
        "GET /api/v4/<path>",
        request -> {
          throw new HttpResponseException(404, "Not found");
        });
  }

  /** Adds a route, or replaces its response. */
  protected final void addRoute(String route, Function<Context, JsonNode> response) {
    routes.put(route, response);
  }

  public URI url() {
    synchronized (server) {
      if (server.get() == null) {
        server.set(Javalin.create(this::addHandlers).start("127.0.0.1", 0));
      }
      return URI.create("http://127.0.0.1:" + server.get().port());
    }
  }

  private void addHandlers(JavalinConfig javalin) {
    routes.forEach(
        (route, response) -> {
          String path = route.substring(route.indexOf('/'));
          for (String prefix : List.of("", path.equals("/graphql") ? "/api" : "/api/v3")) {
            javalin.routes.addHttpHandler(
                route.startsWith("GET") ? HandlerType.GET : HandlerType.POST,
                prefix + path,
                request -> handle(route, response, request));
          }
        });
  }

  /** Returns a client with the token, whose sleeps take no time. */
  public GitHubApi client(Consumer<String> log) {
    return new GitHubApi(
        Settings.of(ApiConfig.GitHub.class, Map.of("url", url().toString(), "token", TOKEN)),
        "acme",
        this,
        log);
  }

  /** Updates the server's objects from a webhook's payload. */
  public synchronized void apply(Webhook webhook) {
    JsonNode repository = json(webhook.body()).path("repository");
    if (repository.isObject()) {
      repositories.put(repository.path("id").asText(), repository);
    }
  }

  private synchronized void handle(
      String route, Function<Context, JsonNode> response, Context request) {
    requests.incrementAndGet();
    request.res().setDateHeader("Date", now.toEpochMilli());
    if (fault.test(request)) {
      return;
    }
    try {
      if (!isAuthorized(route, String.valueOf(request.header("Authorization")))) {
        throw new HttpResponseException(401, "Bad credentials");
      }
      limit(route, request);
      JsonNode body = response.apply(request);
      request.result(body.toString());
      if (exchanges.size() < MAX_EXCHANGES) {
        exchanges.add(
            new Exchange(
                route,
                request.queryParamMap().keySet(),
                request.body(),
                request.statusCode(),
                body));
      }
    } catch (HttpResponseException e) {
      request.status(e.getStatus()).result(object("message", e.getMessage()).toString());
    }
  }

  protected boolean isAuthorized(String route, String authorization) {
    String token = authorization.replace("Bearer ", "");
    return (route.contains("/app/") || route.endsWith("/installation"))
        ? app.isSigned(token)
        : token.equals(TOKEN) || app.hasIssued(token);
  }

  private void limit(String route, Context request) {
    if (!now.isBefore(limitResetsAt)) {
      limitResetsAt = now.plusSeconds(3_600);
      remaining = requestsPerHour;
    }
    boolean over = --remaining < 0;
    if (!route.contains("/rest/")) {
      request
          .header("X-RateLimit-Remaining", "" + Math.max(0, remaining))
          .header("X-RateLimit-Reset", "" + limitResetsAt.getEpochSecond());
    } else if (over) {
      request.header("Retry-After", "" + (Duration.between(now, limitResetsAt).toSeconds() + 1));
      throw new HttpResponseException(429, "Too many requests");
    }
    if (over) {
      requestsOverTheLimit.incrementAndGet();
      throw new HttpResponseException(403, "API rate limit exceeded");
    }
  }

  public JsonNode page(Context request, Stream<? extends JsonNode> items) {
    return page(request, items, "page");
  }

  /** Returns one page of a list, and links to the next page by the given query parameter. */
  public JsonNode page(Context request, Stream<? extends JsonNode> items, String parameter) {
    int size = Math.min(pageSize, number(request, "per_page", 30));
    int page = number(request, parameter, 1);
    List<? extends JsonNode> found = items.skip((page - 1L) * size).limit(size + 1L).toList();
    if (found.size() > size) {
      request.header(
          "Link",
          "<%s&%s=%s>; rel=\"next\""
              .formatted(
                  request.fullUrl().replaceAll("&" + parameter + "=\\d+", ""),
                  parameter,
                  page + 1));
    }
    return JSON.createArrayNode().addAll(found.subList(0, Math.min(size, found.size())));
  }

  public static int number(Context request, String parameter, int otherwise) {
    return Optional.ofNullable(request.queryParam(parameter))
        .map(Integer::valueOf)
        .orElse(otherwise);
  }

  public static JsonNode json(byte[] bytes) {
    try {
      return JSON.readTree(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public synchronized Instant now() {
    return now;
  }

  @Override
  public long nanoTime() {
    return Duration.between(Instant.EPOCH, now()).toNanos();
  }

  @Override
  public synchronized void sleep(Duration length) {
    now = now.plus(length);
  }

  @Override
  public void close() {
    Optional.ofNullable(server.get()).ifPresent(Javalin::stop);
  }
}
