package dev.hookline.console.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;

/** Asks a part of the pipeline about itself. */
final class HttpProbe {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final int MOST_BYTES = 4 << 20;

  private HttpProbe() {}

  /** The part has answered, but not with 200. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message);
    }
  }

  /** The body of an answer with status 200. */
  static String get(URI server, String path) throws IOException {
    // Unlike HttpClient, this one also limits the wait for the body.
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(server + path).toURL().openConnection();
    connection.setConnectTimeout((int) LIMIT.toMillis());
    connection.setReadTimeout((int) LIMIT.toMillis());
    boolean ok = connection.getResponseCode() == 200;
    try (InputStream in = ok ? connection.getInputStream() : connection.getErrorStream()) {
      String body = in == null ? "" : new String(in.readNBytes(MOST_BYTES), UTF_8);
      if (!ok) {
        throw new RefusedException(body.lines().findFirst().orElse("no reason given"));
      }
      return body;
    }
  }
}
