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
 * back-off. A request without a usable answer throws {@link ApiException}; refused credentials
 * throw {@link HooklineException}.
 */
final class ApiClient {
  /** Of any list. It ends a loop of cursors. */
  static final int MAX_PAGES = 50_000;

  /** With pauses of 1, 2, 4 … seconds: two minutes. */
  private static final int MAX_FAILURES = 8;

  private static final int MAX_REQUESTS = 20;
  private static final int MAX_BYTES = 64 << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(65);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(10))
          .build();
  private final String base;
  private final Function<Instant, Map<String, String>> headers;
  private final Sleeper sleeper;
  private final Consumer<String> notes;
  private final Duration timeout;
  private Instant date = Instant.now();
  private long dateNanos;
  private Instant limitedUntil = Instant.MIN;

  /**
   * @param headers of a request at the provider's time
   */
  ApiClient(
      URI base,
      Function<Instant, Map<String, String>> headers,
      Sleeper sleeper,
      Consumer<String> notes) {
    this(base, headers, sleeper, notes, TIMEOUT);
  }

  ApiClient(
      URI base,
      Function<Instant, Map<String, String>> headers,
      Sleeper sleeper,
      Consumer<String> notes,
      Duration timeout) {
    this.timeout = timeout;
    this.base = base.toString().replaceAll("/+$", "");
    this.headers = headers;
    this.sleeper = sleeper;
    this.notes = notes;
    this.dateNanos = sleeper.nanoTime();
  }

  /** The provider's time, by the Date header of its last answer. Ours may differ by minutes. */
  Instant now() {
    return date.plusNanos(sleeper.nanoTime() - dateNanos);
  }

  ApiResponse get(String path, Predicate<JsonNode> isExpected) {
    return send("GET", path, failures -> "", isExpected);
  }

  /**
   * Sends a request until it has the expected answer.
   *
   * @param body by the number of failed attempts, so that it can ask for less
   */
  ApiResponse send(
      String method, String path, IntFunction<String> body, Predicate<JsonNode> isExpected) {
    URI address = address(path);
    String problem = "";
    int failures = 0;
    for (int request = 0; request < MAX_REQUESTS && failures < MAX_FAILURES; request++) {
      awaitLimit();
      ApiResponse response = exchange(method, address, body.apply(failures));
      Optional<Duration> requested = response.requestedPause(now());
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
      } else if (response.isRefusal()) {
        throw ApiException.refused(problem);
      } else if (++failures < MAX_FAILURES) {
        long seconds = 1L << (failures - 1);
        notes.accept(problem + "; next attempt in " + seconds + " s");
        sleeper.sleepOrFail(Duration.ofSeconds(seconds));
      }
    }
    throw ApiException.failed(problem);
  }

  private void awaitLimit() {
    if (limitedUntil.isAfter(now())) {
      Duration pause = Collections.min(List.of(MAX_PAUSE, Duration.between(now(), limitedUntil)));
      notes.accept(
          "the rate limit of " + base + " is reached; waiting " + pause.toSeconds() + " s");
      sleeper.sleepOrFail(pause);
    }
  }

  /** The credentials go to the configured server only, whatever a link says. */
  private URI address(String path) {
    try {
      URI address = URI.create(path.startsWith("/") ? base + path : path).normalize();
      if (address.resolve("/").equals(URI.create(base).resolve("/"))) {
        return address;
      }
      throw ApiException.refused(
          base + " refers to another server, " + address.resolve("/") + "; check the URL");
    } catch (IllegalArgumentException e) {
      throw ApiException.failed("invalid address: " + e.getMessage());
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
                part -> part.filter(any -> bytes.size() < MAX_BYTES).ifPresent(bytes::writeBytes)));
    try {
      HttpResponse<Void> answer = exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      ApiResponse response =
          new ApiResponse(answer.statusCode(), answer.headers(), json(bytes.toByteArray()));
      date = response.date().orElseGet(this::now);
      dateNanos = sleeper.nanoTime();
      return response;
    } catch (ExecutionException e) {
      return ApiResponse.none("cannot be reached (" + e.getCause() + ")");
    } catch (TimeoutException e) {
      return ApiResponse.none("did not answer within " + timeout.toSeconds() + " s");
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
