package dev.hookline.cli.send;

import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.Request;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Posts webhook requests to a gateway, by default with GitHub's timeout of 10 seconds. It uses the
 * JDK's asynchronous client, so any number of requests can be in flight. Thread-safe.
 */
public final class WebhookClient {

  public static final Duration GITHUB_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final URI gateway;
  private final Duration timeout;
  private final HttpClient http;

  /**
   * Creates a client with a timeout of 10 seconds, which is what GitHub uses.
   *
   * @param gateway the gateway's base address, such as {@code http://127.0.0.1:8080}
   */
  public WebhookClient(URI gateway) {
    this(gateway, GITHUB_TIMEOUT);
  }

  /** Creates a client whose timeout applies to a whole request, including reading the response. */
  public WebhookClient(URI gateway, Duration timeout) {
    this.gateway = gateway;
    this.timeout = timeout;
    Duration half = timeout.dividedBy(2);
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(half.compareTo(MIN_CONNECT_TIMEOUT) > 0 ? half : MIN_CONNECT_TIMEOUT)
            .build();
  }

  /**
   * Sends a request once, without retries.
   *
   * @return the response, which has status 0 after a timeout or an I/O error; the future fails only
   *     if the request could not be made at all
   */
  public CompletableFuture<DeliveryResponse> send(Request request) {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(gateway.resolve(request.path())).POST(body(request));
    request.headers().forEach(builder::header);
    CompletableFuture<HttpResponse<String>> exchange =
        http.sendAsync(builder.build(), BodyHandlers.ofString());
    // HttpRequest's own timeout covers only the response headers, but a gateway may also stall in
    // the middle of the body.
    return exchange
        .copy()
        .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        .handle(
            (response, error) -> {
              exchange.cancel(true); // closes the connection when there was no response
              return error == null
                  ? new DeliveryResponse(response.statusCode(), response.body())
                  : noResponse(error instanceof CompletionException ? error.getCause() : error);
            });
  }

  private static BodyPublisher body(Request request) {
    if (request.times() == 1) {
      return BodyPublishers.ofByteArray(request.body());
    }
    return BodyPublishers.fromPublisher(
        BodyPublishers.ofByteArrays(Collections.nCopies(request.times(), request.body())),
        (long) request.times() * request.body().length);
  }

  private DeliveryResponse noResponse(Throwable cause) {
    if (cause instanceof TimeoutException) {
      return new DeliveryResponse(
          0, gateway + ": no response within " + timeout.toMillis() + " ms");
    } else if (cause instanceof IOException failure) {
      return new DeliveryResponse(0, gateway + ": " + reason(failure));
    }
    throw new IllegalStateException("the request could not be sent", cause);
  }

  /**
   * Describes an I/O error for the user. For a failed or closed connection, the JDK's own message
   * is empty or refers to its HTTP parser.
   */
  private static String reason(IOException failure) {
    String message = failure.getMessage() == null ? "" : failure.getMessage();
    if (failure instanceof ConnectException) {
      return "no connection" + (message.isEmpty() ? "" : ": " + message);
    }
    if (message.contains("received no bytes")) {
      return "the connection ended without a response";
    }
    return failure.getClass().getSimpleName() + (message.isEmpty() ? "" : ": " + message);
  }
}
