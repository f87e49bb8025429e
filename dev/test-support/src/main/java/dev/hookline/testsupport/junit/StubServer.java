package dev.hookline.testsupport.junit;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An HTTP server that returns a stubbed body for each registered path and query, and 404 for all
 * others.
 */
public final class StubServer implements AutoCloseable {

  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private final Map<String, Integer> pendingFailures = new ConcurrentHashMap<>();
  private final HttpServer server;

  public StubServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String request = exchange.getRequestURI().toString();
          String body = responses.get(request);
          boolean unavailable = pendingFailures.merge(request, -1, Integer::sum) >= 0;
          byte[] bytes =
              (body == null ? "{\"errors\":[\"not found\"]}" : body)
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(unavailable ? 503 : body == null ? 404 : 200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
  }

  public StubServer stub(String pathAndQuery, String body) {
    responses.put(pathAndQuery, body);
    return this;
  }

  /** Responds 503 to the next {@code times} requests for this path and query. */
  public StubServer failNext(String pathAndQuery, int times) {
    pendingFailures.put(pathAndQuery, times);
    return this;
  }

  public URI base() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
