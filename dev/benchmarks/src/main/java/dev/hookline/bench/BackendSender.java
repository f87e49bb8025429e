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
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * Posts events to the {@code custom-backend} source of the {@code bench} organisation. Thread-safe.
 */
final class BackendSender {
  private static final String TOKEN = UUID.randomUUID().toString();

  private final URI url;

  BackendSender(Installation installation) {
    this.url = installation.gateway().resolve("/webhooks/custom-backend/bench");
  }

  /**
   * Writes a gateway settings file that adds the {@code bench} organisation, and returns its path.
   */
  static Path writeSettings(DataDirectory directory) throws IOException {
    return Files.writeString(
        directory.root().resolve("gateway.yaml"),
        Files.readString(Benchmark.ROOT.resolve("conf/demo.yaml"))
            + "  bench: {secrets: {custom-backend: ["
            + TOKEN
            + "]}}\n");
  }

  /**
   * Posts a body to the gateway. Makes up to ten attempts, one second apart, and throws if none is
   * accepted.
   */
  void send(byte[] body) {
    for (int attempt = 1; post(body) != HttpURLConnection.HTTP_OK; attempt++) {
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
  private int post(byte[] body) {
    try {
      HttpURLConnection request = (HttpURLConnection) url.toURL().openConnection();
      request.setReadTimeout(60_000);
      request.setRequestProperty("Authorization", "Bearer " + TOKEN);
      request.setRequestProperty("Content-Type", "application/json");
      request.setDoOutput(true);
      request.getOutputStream().write(body);
      if (request.getResponseCode() == HttpURLConnection.HTTP_OK) {
        request.getInputStream().close();
      }
      return request.getResponseCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
