package dev.hookline.testsupport.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Forwards requests to ClickHouse. It can pause its client, and show it a wrong clock. */
public final class ClickHouseProxy implements AutoCloseable {

  private static final Pattern NOW = Pattern.compile("\\bnow(64)?\\(\\d?\\)");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server;
  private volatile Duration clockOffset = Duration.ZERO;
  private volatile Consumer<String> beforeRequest = body -> {};

  /** Listens on a free port of the loopback interface. */
  public ClickHouseProxy(String clickHouse) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> forward(exchange, clickHouse));
    server.start();
  }

  /** Shifts each {@code now()} and {@code now64()} in later statements, by whole seconds. */
  public void setClockOffset(Duration offset) {
    clockOffset = offset;
  }

  /** Holds each request until the action has seen its body. If that throws, the request is lost. */
  public void beforeRequest(Consumer<String> action) {
    beforeRequest = action;
  }

  /** Returns the address for the client. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void forward(HttpExchange exchange, String clickHouse) throws IOException {
    try (exchange) {
      // This charset keeps each byte of a binary insert.
      String body = new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1);
      beforeRequest.accept(body);
      String shifted =
          NOW.matcher(body).replaceAll("addSeconds($0, " + clockOffset.toSeconds() + ")");
      String contentType = exchange.getRequestHeaders().getFirst("Content-Type");
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(clickHouse + exchange.getRequestURI()))
              .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
              .header("Content-Type", requireNonNullElse(contentType, "text/plain"))
              .POST(HttpRequest.BodyPublishers.ofString(shifted, ISO_8859_1))
              .build();
      var response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
      exchange.sendResponseHeaders(response.statusCode(), 0);
      exchange.getResponseBody().write(response.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
