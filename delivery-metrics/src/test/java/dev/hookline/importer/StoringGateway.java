package dev.hookline.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.schema.EventLoader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Accepts the GitHub and git events that an import posts, and stores them for acme. */
public final class StoringGateway implements AutoCloseable {

  /** A request that the gateway has accepted. */
  public record Request(Headers headers, String body) {}

  public final List<Request> requests = new CopyOnWriteArrayList<>();
  public final HttpServer server;

  public StoringGateway(ClickHouseClient writer) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> store(exchange, new EventLoader(writer)));
    server.start();
  }

  public String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void store(HttpExchange exchange, EventLoader events) throws IOException {
    try (exchange) {
      Headers headers = exchange.getRequestHeaders();
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      requests.add(new Request(headers, body));
      if (exchange.getRequestURI().getPath().contains("/git/")) {
        String type = new ObjectMapper().readTree(body).get("type").asText();
        String id = headers.getFirst("X-Request-Id");
        events.add(new EventIdentity("acme", "git", id), type, body, Instant.now());
      } else {
        String type = headers.getFirst("X-GitHub-Event");
        String id = headers.getFirst("X-GitHub-Delivery");
        events.add(new EventIdentity("acme", "github", id), type, body, Instant.now());
      }
      events.flush();
      exchange.sendResponseHeaders(202, -1);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
