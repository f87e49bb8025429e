package dev.hookline.simulator.receiver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP server that receives alerts. It records each request before it responds. */
public final class Receiver implements AutoCloseable {
  private final List<Received> requests = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newFixedThreadPool(32);
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile Behaviour behaviour = (request, response) -> 200;
  private volatile String responseBody = "";

  /** A recorded request, whose id is the value of its {@code webhook-id} header. */
  public record Received(String id, String path, Headers headers, String body) {}

  /** Decides how the receiver responds to a request. It may block. */
  public interface Behaviour {
    /** Returns the HTTP status. Throwing an exception closes the connection without a response. */
    int respond(Received request, Headers responseHeaders) throws IOException, InterruptedException;
  }

  /** Starts the server on a free local port. By default, it answers every request with 200. */
  public Receiver() throws IOException {
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Headers headers = exchange.getRequestHeaders();
      Received request =
          new Received(
              headers.getFirst("webhook-id"),
              exchange.getRequestURI().getRawPath(),
              headers,
              new String(exchange.getRequestBody().readNBytes(4 << 20), UTF_8));
      Behaviour current = behaviour;
      requests.add(request);
      int status = current.respond(request, exchange.getResponseHeaders());
      byte[] body = responseBody.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Changes the response to later requests. */
  public void respondWith(Behaviour next) {
    behaviour = next;
  }

  /** Sets the body of later responses, which is empty at first. */
  public void respondWithBody(String body) {
    responseBody = body;
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns all requests, including duplicates. */
  public List<Received> requests() {
    return List.copyOf(requests);
  }

  /** Returns the requests without duplicates, keeping the first for each {@code webhook-id}. */
  public List<Received> messages() {
    Set<String> seen = new HashSet<>();
    return requests.stream().filter(request -> seen.add(request.id())).toList();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
