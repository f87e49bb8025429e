package dev.hookline.bench;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.DataDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Posts events of the {@code bench} organisation, by default to {@code custom-backend}.
 * Thread-safe.
 */
final class BackendSender {
  static final String TOKEN = UUID.randomUUID().toString();

  private final URI gateway;

  BackendSender(Installation installation) {
    this.gateway = installation.gateway();
  }

  /**
   * Writes a gateway settings file that adds the {@code bench} organisation, and returns its path.
   */
  static Path writeSettings(DataDirectory directory) throws IOException {
    return Files.writeString(
        directory.root().resolve("gateway.yaml"),
        Files.readString(Benchmark.ROOT.resolve("conf/demo.yaml"))
            + Stream.concat(Stream.of("custom-backend"), ModelTraffic.SOURCES.stream())
                .map(source -> source + ": [" + TOKEN + "]")
                .collect(Collectors.joining(", ", "  bench: {secrets: {", "}}\n")));
  }

  /**
   * Posts a body to the gateway. Makes up to ten attempts, one second apart, and throws if none is
   * accepted.
   */
  void send(byte[] body) {
    send("custom-backend", Map.of("Authorization", "Bearer " + TOKEN), body);
  }

  /** Like {@link #send(byte[])}, for any source of the organisation. */
  void send(String source, Map<String, String> headers, byte[] body) {
    URI url = gateway.resolve("/webhooks/" + source + "/bench");
    for (int attempt = 1; post(url, headers, body) / 100 != 2; attempt++) {
      if (attempt == 10) {
        throw HooklineException.error("the gateway keeps refusing a request; see target/bench");
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  /**
   * Posts a body once, and returns the HTTP status. It uses HttpURLConnection, because newer
   * clients would take much CPU time away from the stack that is being measured.
   */
  private static int post(URI url, Map<String, String> headers, byte[] body) {
    try {
      HttpURLConnection request = (HttpURLConnection) url.toURL().openConnection();
      request.setReadTimeout(60_000);
      headers.forEach(request::setRequestProperty);
      request.setRequestProperty("Content-Type", "application/json");
      request.setDoOutput(true);
      request.getOutputStream().write(body);
      if (request.getResponseCode() / 100 == 2) {
        request.getInputStream().close();
      }
      return request.getResponseCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
