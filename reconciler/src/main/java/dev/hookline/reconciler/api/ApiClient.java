package dev.hookline.reconciler.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Backoff;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Http;
import dev.hookline.clients.Sleeper;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.StringEntity;

/**
 * Sends one request at a time to a JSON API. It obeys rate limits and retries failures with a
 * backoff. A request without a usable response throws {@link ApiException}; failed authentication
 * throws {@link HooklineException}.
 */
public final class ApiClient {
  /** The maximum number of pages of a list, in case its cursors form a loop. */
  private static final int MAX_PAGES = 50_000;

  /**
   * The maximum failed attempts per request. With a backoff of 1, 2, 4 … seconds, they take about
   * two minutes.
   */
  private static final int MAX_FAILURES = 8;

  private static final int MAX_REQUESTS = 20;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration MAX_WAIT = Duration.ofMinutes(65);
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), MAX_WAIT);
  private static final Backoff RATE_LIMIT_BACKOFF = new Backoff(Duration.ofMinutes(1), MAX_WAIT);

  private final String base;
  private final Function<Instant, Map<String, String>> headers;
  private final Sleeper sleeper;
  private final Consumer<String> log;
  private final Duration timeout;
  private Instant providerTime = Instant.now();
  private long providerTimeNanos;
  private Instant limitedUntil = Instant.MIN;

  /**
   * Creates a client with a timeout of one minute.
   *
   * @param headers computes a request's headers, given the current time from {@link #now}
   */
  public ApiClient(
      URI base,
      Function<Instant, Map<String, String>> headers,
      Sleeper sleeper,
      Consumer<String> log) {
    this(base, headers, sleeper, log, TIMEOUT);
  }

  ApiClient(
      URI base,
      Function<Instant, Map<String, String>> headers,
      Sleeper sleeper,
      Consumer<String> log,
      Duration timeout) {
    this.timeout = timeout;
    this.base = base.toString().replaceAll("/+$", "");
    this.headers = headers;
    this.sleeper = sleeper;
    this.log = log;
    this.providerTimeNanos = sleeper.nanoTime();
  }

  /**
   * Returns the current time on the provider's clock, estimated from the {@code Date} header of its
   * last response. The local clock may differ by minutes.
   */
  public Instant now() {
    return providerTime.plusNanos(sleeper.nanoTime() - providerTimeNanos);
  }

  /** Sends a GET. An unexpected body counts as a transient failure, and is retried a few times. */
  public ApiResponse get(String path, Predicate<JsonNode> isExpected) {
    return send("GET", path, failures -> "", (body, failures) -> isExpected.test(body));
  }

  /** Sends a POST without a body. */
  ApiResponse post(String path, Predicate<JsonNode> isExpected) {
    return send("POST", path, failures -> "", (body, failures) -> isExpected.test(body));
  }

  /**
   * Streams the items of a paginated list. Each page is requested when the stream needs it.
   *
   * @param pointer the JSON pointer to the array of items in each page
   * @param next returns the path of the page that follows a response; empty after the last page
   */
  public Stream<JsonNode> list(
      String firstPage, String pointer, Function<ApiResponse, Optional<String>> next) {
    Set<String> visited = new HashSet<>();
    Function<String, ApiResponse> readPage =
        path -> {
          if (!visited.add(path) || visited.size() > MAX_PAGES) {
            throw ApiException.retryable("the pages of " + firstPage + " do not end");
          }
          return get(path, body -> body.at(pointer).isArray());
        };
    return Stream.iterate(
            readPage.apply(firstPage),
            Objects::nonNull,
            page -> next.apply(page).map(readPage).orElse(null))
        .flatMap(page -> page.body().at(pointer).valueStream());
  }

  /**
   * Sends a request, and returns the first 2xx response with an expected body. It follows redirects
   * and waits out rate limits. It throws on a permanent error, and after {@link #MAX_FAILURES}
   * failures or {@link #MAX_REQUESTS} requests.
   *
   * @param body builds the request body, given the number of failed attempts, so that a retry can
   *     ask for less data
   * @param isExpected tests the body of a 2xx response, given the number of failed attempts
   */
  ApiResponse send(
      String method,
      String path,
      IntFunction<String> body,
      BiPredicate<JsonNode, Integer> isExpected) {
    URI address = address(path);
    String problem = "";
    int failures = 0;
    for (int request = 0; request < MAX_REQUESTS && failures < MAX_FAILURES; request++) {
      awaitRateLimit();
      ApiResponse response = exchange(method, address, body.apply(failures));
      Optional<Duration> retryAfter = response.retryAfter(now());
      limitedUntil = retryAfter.map(now()::plus).orElse(Instant.MIN);
      Optional<String> location = response.header("location");
      if (response.status() / 100 == 2 && isExpected.test(response.body(), failures)) {
        return response;
      }
      problem = address.resolve(address.getRawPath()) + " " + response.problem();
      if (response.status() / 100 == 3 && location.isPresent()) {
        address = address(location.get());
      } else if (response.isRateLimited()) {
        limitedUntil = now().plus(retryAfter.orElse(RATE_LIMIT_BACKOFF.after(request + 1)));
      } else if (response.status() == 401) {
        // The first 401 may be due to clock skew, or to a token that has just expired.
        if (++failures > 1) {
          throw HooklineException.error(problem + "; check the token or the key");
        }
      } else if (response.isPermanentError()) {
        throw new ApiException(problem, true, response.status());
      } else if (++failures < MAX_FAILURES) {
        Duration delay = BACKOFF.after(failures);
        log.accept(problem + "; next attempt in " + delay.toSeconds() + " s");
        sleeper.sleepOrFail(delay);
      }
    }
    throw ApiException.retryable(problem);
  }

  private void awaitRateLimit() {
    if (limitedUntil.isAfter(now())) {
      Duration delay = Collections.min(List.of(MAX_WAIT, Duration.between(now(), limitedUntil)));
      log.accept("the rate limit of " + base + " is reached; waiting " + delay.toSeconds() + " s");
      sleeper.sleepOrFail(delay);
    }
  }

  /**
   * Resolves a path or link. Rejects a link to another server, which must not get the credentials.
   */
  private URI address(String path) {
    try {
      URI address = URI.create(path.startsWith("/") ? base + path : path).normalize();
      if (address.resolve("/").equals(URI.create(base).resolve("/"))) {
        return address;
      }
      throw ApiException.permanent(
          base + " refers to another server, " + address.resolve("/") + "; check the URL");
    } catch (IllegalArgumentException e) {
      throw ApiException.retryable("invalid address: " + e.getMessage());
    }
  }

  private ApiResponse exchange(String method, URI address, String body) {
    HttpUriRequestBase request = new HttpUriRequestBase(method, address);
    request.setHeader("Accept", "application/json");
    headers.apply(now()).forEach(request::setHeader);
    if (!method.equals("GET")) {
      request.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
    }
    try {
      ApiResponse response = ApiResponse.of(Http.sendRemote(request, timeout));
      providerTime = response.date().orElseGet(this::now);
      providerTimeNanos = sleeper.nanoTime();
      return response;
    } catch (IOException e) {
      return ApiResponse.none(e.getMessage());
    }
  }
}
