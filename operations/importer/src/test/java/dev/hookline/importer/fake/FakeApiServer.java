package dev.hookline.importer.fake;

import static dev.hookline.importer.Payloads.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Settings;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.simulator.organisation.Webhook;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The APIs of GitHub and Jira for the objects that webhooks have described. It has a clock of its
 * own, which the client's sleeps advance. {@link ApiDescriptions} checks its responses.
 */
public final class FakeApiServer implements Sleeper, AutoCloseable {
  public static final String TOKEN = "a-token";
  static final ObjectMapper JSON = new ObjectMapper();

  private static final int MAX_EXCHANGES = 3_000;

  public final GitHubRest github = new GitHubRest(this);
  public final GitHubGraphQl graphQl = new GitHubGraphQl(this);
  public final GitHubHooks hooks = new GitHubHooks(this);
  public final GitHubApp app = new GitHubApp(this);
  public final JiraRest jira = new JiraRest(this);

  /** The first requests, with their responses. */
  public final List<Exchange> exchanges = Collections.synchronizedList(new ArrayList<>());

  /** Sees each request first, and returns true if it has responded. */
  public volatile Predicate<Context> fault = request -> false;

  public volatile int pageSize = 100;
  public volatile int requestsPerHour = 5_000;
  public final AtomicInteger requests = new AtomicInteger();
  public final AtomicInteger requestsOverTheLimit = new AtomicInteger();

  private final Javalin server;
  private Instant now;
  private Instant limitResetsAt = Instant.MIN;
  private int remaining;

  /** A request by its route, such as {@code GET /orgs/{org}}, and the response. */
  public record Exchange(
      String route, Set<String> parameters, String body, int status, JsonNode response) {}

  interface Routes {
    void add(String route, Function<Context, JsonNode> response);
  }

  public FakeApiServer(Instant now) {
    this.now = now;
    server =
        Javalin.create(
                javalin -> {
                  Routes routes =
                      (route, response) -> {
                        String path = route.substring(route.indexOf('/'));
                        for (String prefix :
                            List.of("", path.equals("/graphql") ? "/api" : "/api/v3")) {
                          javalin.routes.addHttpHandler(
                              route.startsWith("GET") ? HandlerType.GET : HandlerType.POST,
                              prefix + path,
                              request -> handle(route, response, request));
                        }
                      };
                  // A test answers for Gitea through the fault.
                  routes.add("GET /api/v1/*", request -> JSON.createObjectNode());
                  github.register(routes);
                  graphQl.register(routes);
                  hooks.register(routes);
                  app.register(routes);
                  jira.register(routes);
                  // GitLabProjects answers these requests, through the field fault.
                  routes.add(
                      "GET /api/v4/<path>",
                      request -> {
                        throw new HttpResponseException(404, "Not found");
                      });
                })
            .start("127.0.0.1", 0);
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.port());
  }

  /** A client with the token, whose sleeps take no time. */
  public GitHubApi client(Consumer<String> log) {
    return new GitHubApi(
        Settings.of(ApiConfig.GitHub.class, Map.of("url", url().toString(), "token", TOKEN)),
        "acme",
        this,
        log);
  }

  /** Changes the objects as a webhook says. */
  public synchronized void apply(Webhook webhook) {
    if (webhook.source().equals("jira")) {
      jira.apply(json(webhook.body()));
    } else {
      github.apply(webhook.eventType(), webhook.at(), json(webhook.body()));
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
      authenticate(route, String.valueOf(request.header("Authorization")));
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

  private void authenticate(String route, String authorization) {
    String token = authorization.replace("Bearer ", "");
    boolean valid;
    if (route.contains("/app/") || route.endsWith("/installation")) {
      valid = app.isSigned(token);
    } else if (route.contains("/rest/") && jira.cloud) {
      valid =
          authorization.equals(
              "Basic " + Base64.getEncoder().encodeToString(("ada:" + TOKEN).getBytes(UTF_8)));
    } else {
      valid = token.equals(TOKEN) || app.hasIssued(token);
    }
    if (!valid) {
      throw new HttpResponseException(401, "Bad credentials");
    }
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

  JsonNode page(Context request, Stream<? extends JsonNode> items) {
    return page(request, items, "page");
  }

  /** One page of a list, with a link to the next one in the given parameter. */
  JsonNode page(Context request, Stream<? extends JsonNode> items, String parameter) {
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

  static int number(Context request, String parameter, int otherwise) {
    return Optional.ofNullable(request.queryParam(parameter))
        .map(Integer::valueOf)
        .orElse(otherwise);
  }

  static JsonNode json(byte[] bytes) {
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
    server.stop();
  }
}
