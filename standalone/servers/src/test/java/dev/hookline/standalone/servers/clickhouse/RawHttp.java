package dev.hookline.standalone.servers.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Sends requests as curl would. Parameters are URL-encoded {@code name=value} pairs. */
record RawHttp(int port, String user, String password) {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  static RawHttp writer(EmbeddedClickHouse server) {
    return new RawHttp(server.port(), server.user(), server.password());
  }

  /** Runs a statement that must succeed, and returns its result. */
  String ok(String statement, String... parameters) {
    HttpResponse<String> response = post(statement, parameters);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body().stripTrailing();
  }

  /** Runs a statement that must fail, and returns the error. */
  String error(String statement, String... parameters) {
    HttpResponse<String> response = post(statement, parameters);
    assertThat(response.statusCode()).as(statement).isGreaterThanOrEqualTo(400);
    return response.body();
  }

  HttpResponse<String> post(String body, String... parameters) {
    return send(request(parameters).POST(BodyPublishers.ofString(body)));
  }

  HttpRequest.Builder request(String... parameters) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/?" + String.join("&", parameters)))
        .timeout(TIMEOUT)
        .header("X-ClickHouse-User", user)
        .header("X-ClickHouse-Key", password);
  }

  /** Sends a request as it is, closes the output and returns the whole response. */
  String exchange(String head, String body) throws IOException {
    String login = "\r\nX-ClickHouse-User: " + user + "\r\nX-ClickHouse-Key: " + password;
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write((head + login + "\r\n\r\n" + body).getBytes(UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  static HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
