package dev.hookline.standalone.servers.clickhouse.embedded;

import com.clickhouse.data.stream.Lz4OutputStream;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes the response to one request. */
final class ResponseWriter {
  /** A client reads an early error only after the server has read the whole request body. */
  private static final long MAX_DRAINED_BYTES = 256 << 20;

  private static final int COMPRESSED_BLOCK_BYTES = 1 << 16;
  private static final int NO_BODY = -1;

  private final HttpExchange exchange;

  ResponseWriter(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /** Sets the headers of every response. */
  void describe(String queryId, String timezone) {
    Headers headers = exchange.getResponseHeaders();
    headers.set("X-ClickHouse-Server-Display-Name", "hookline");
    headers.set("X-ClickHouse-Query-Id", queryId);
    headers.set("X-ClickHouse-Timezone", timezone);
    headers.set("Content-Type", "text/plain; charset=UTF-8");
    // Shorter than the server's own limit, so no client uses a connection that is being closed.
    headers.set("Keep-Alive", "timeout=10");
  }

  void ping() throws IOException {
    exchange.getResponseHeaders().set("X-Process-Id", "" + ProcessHandle.current().pid());
    send(200, "Ok.\n".getBytes(StandardCharsets.UTF_8));
  }

  /** Sends the outcome of a statement without a result. */
  void done(EngineResult result) throws IOException {
    exchange.getResponseHeaders().set("X-ClickHouse-Summary", result.summary(result.body().length));
    send(200, result.body());
  }

  /**
   * Sends a result.
   *
   * @param compress whether in ClickHouse's own compression
   */
  @SuppressWarnings("deprecation") // the stream stays, only its package will change
  void result(EngineResult result, ResultFile file, String format, boolean compress)
      throws IOException {
    long size = file.size();
    Headers headers = exchange.getResponseHeaders();
    headers.set("X-ClickHouse-Format", format);
    headers.set("X-ClickHouse-Summary", result.summary(size));
    exchange.sendResponseHeaders(200, compress ? 0 : size == 0 ? NO_BODY : size);
    OutputStream body = exchange.getResponseBody();
    // If this fails, the response stays incomplete and the client notices.
    try (InputStream in = file.open()) {
      OutputStream out = compress ? new Lz4OutputStream(body, COMPRESSED_BLOCK_BYTES, null) : body;
      in.transferTo(out);
      out.close();
    }
  }

  void error(EngineException error, String version) throws IOException {
    drain();
    exchange.getResponseHeaders().set("X-ClickHouse-Exception-Code", "" + error.code());
    String text = error.getMessage() + " (version " + version + ")\n";
    send(error.httpStatus(), text.getBytes(StandardCharsets.UTF_8));
  }

  private void send(int status, byte[] bytes) throws IOException {
    boolean noBody = bytes.length == 0 || exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, noBody ? NO_BODY : bytes.length);
    if (!noBody) {
      exchange.getResponseBody().write(bytes);
    }
    exchange.getResponseBody().close();
  }

  private void drain() throws IOException {
    InputStream body = exchange.getRequestBody();
    byte[] buffer = new byte[1 << 16];
    long drained = 0;
    for (int n = body.read(buffer); n >= 0 && drained < MAX_DRAINED_BYTES; n = body.read(buffer)) {
      drained += n;
    }
  }
}
