package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.function.Predicate;

/** Forwards requests to ClickHouse. A test can act before a statement, or withhold it. */
final class InterceptingProxy implements AutoCloseable {

  private final HttpServer server;

  /** Forwards a request only if {@code mayPass} accepts its statement. */
  InterceptingProxy(URI clickHouse, Predicate<String> mayPass) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> forward(exchange, clickHouse, mayPass));
    server.start();
  }

  private static void forward(HttpExchange exchange, URI clickHouse, Predicate<String> mayPass)
      throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (!mayPass.test(statement(body))) {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      var request =
          (HttpURLConnection) clickHouse.resolve(exchange.getRequestURI()).toURL().openConnection();
      request.setRequestProperty(
          "Authorization", exchange.getRequestHeaders().getFirst("Authorization"));
      request.setRequestProperty(
          "Content-Type",
          requireNonNullElse(exchange.getRequestHeaders().getFirst("Content-Type"), "text/plain"));
      request.setDoOutput(true);
      request.getOutputStream().write(body);
      int status = request.getResponseCode();
      exchange.sendResponseHeaders(status, 0);
      try (var response = status == 200 ? request.getInputStream() : request.getErrorStream()) {
        response.transferTo(exchange.getResponseBody());
      }
    }
  }

  /** Extracts the SQL statement from a request body. In a multipart form, it is the first field. */
  private static String statement(byte[] body) {
    return new String(body, UTF_8).replaceFirst("(?s)^--.*?\r\n\r\n(.*?)\r\n--.*", "$1");
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
