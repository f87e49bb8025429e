package dev.hookline.importer.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Sends one request at a time to a JSON API. It obeys rate limits and retries failures with a
 * backoff. A request without a usable response throws {@link ApiException}; failed authentication
 * throws {@link HooklineException}.
 */
final class ApiClient {
  /** Bounds every list, in case its cursors loop. */
  static final int MAX_PAGES = 50_000;

  /** With a backoff of 1, 2, 4 … seconds: two minutes. */
  private static final int MAX_FAILURES = 8;

  private static final int MAX_REQUESTS = 20;
  private static final int MAX_BYTES = 64 << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration MAX_WAIT = Duration.ofMinutes(65);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(10))
          .build();
  private final String base;
  private final Function<Instant, Map<String, String>> headers;
  private final Sleeper sleeper;
  private final Consumer<String> log;
  private final Duration timeout;
  private Instant date = Instant.now();
  private long dateNanos;
  private Instant limitedUntil = Instant.MIN;

  /**
   * @param headers computes a request's headers from the provider's time
   */
  ApiClient(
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
    this.dateNanos = sleeper.nanoTime();
  }

  /** The provider's time, by the Date header of its last response. Ours may differ by minutes. */
  Instant now() {
    return date.plusNanos(sleeper.nanoTime() - dateNanos);
  }

  ApiResponse get(String path, Predicate<JsonNode> isExpected) {
    return send("GET", path, failures -> "", isExpected);
  }

  /**
   * Sends a request, and retries until the response is the expected one.
   *
   * @param body computes the body from the number of failed attempts, so that a retry can request
   *     less
   */
  ApiResponse send(
      String method, String path, IntFunction<String> body, Predicate<JsonNode> isExpected) {
    URI address = address(path);
    String problem = "";
    int failures = 0;
    for (int request = 0; request < MAX_REQUESTS && failures < MAX_FAILURES; request++) {
      awaitRateLimit();
      ApiResponse response = exchange(method, address, body.apply(failures));
      Optional<Duration> requested = response.retryAfter(now());
      limitedUntil = requested.map(now()::plus).orElse(Instant.MIN);
      Optional<String> location = response.headers().firstValue("Location");
      if (response.status() / 100 == 2 && isExpected.test(response.body())) {
        return response;
      }
      problem =
          address.getScheme()
              + "://"
              + address.getAuthority()
              + address.getPath()
              + " "
              + response.problem();
      if (response.status() / 100 == 3 && location.isPresent()) {
        address = address(location.get());
      } else if (response.isRateLimited()) {
        limitedUntil = now().plus(requested.orElse(Duration.ofMinutes(1L << request)));
      } else if (response.status() == 401) {
        // The first one may come from our clock, or from a token that has just expired.
        if (++failures > 1) {
          throw HooklineException.error(problem + "; check the token or the key");
        }
      } else if (response.isPermanentError()) {
        throw new ApiException(problem, true, response.status());
      } else if (++failures < MAX_FAILURES) {
        long seconds = 1L << (failures - 1);
        log.accept(problem + "; next attempt in " + seconds + " s");
        sleeper.sleepOrFail(Duration.ofSeconds(seconds));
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

  /** The credentials go to the configured server only, whatever a link says. */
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
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .headers(
                "Accept",
                "application/json",
                "Content-Type",
                "application/json",
                "User-Agent",
                "Hookline");
    headers.apply(now()).forEach(request::header);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    var exchange =
        http.sendAsync(
            request.build(),
            HttpResponse.BodyHandlers.ofByteArrayConsumer(
                chunk ->
                    chunk.filter(any -> bytes.size() < MAX_BYTES).ifPresent(bytes::writeBytes)));
    try {
      HttpResponse<Void> raw = exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      ApiResponse response =
          new ApiResponse(raw.statusCode(), raw.headers(), json(bytes.toByteArray()));
      date = response.date().orElseGet(this::now);
      dateNanos = sleeper.nanoTime();
      return response;
    } catch (ExecutionException e) {
      return ApiResponse.none("cannot be reached (" + e.getCause() + ")");
    } catch (TimeoutException e) {
      return ApiResponse.none("did not respond within " + timeout.toSeconds() + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted", e);
    } finally {
      exchange.cancel(true);
    }
  }

  private static JsonNode json(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }
}
