package dev.hookline.standalone.servers.clickhouse.embedded;

import com.clickhouse.data.stream.Lz4InputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import net.jpountz.lz4.LZ4FrameInputStream;

/**
 * A request's body.
 *
 * @param raw as received; a read fails if the connection ends before the body does
 * @param plain without compression
 */
record RequestBody(InputStream raw, InputStream plain) {

  /**
   * Decompresses the body: LZ4 frames as {@code Content-Encoding: lz4}, and ClickHouse's own
   * compression as {@code decompress=1}.
   *
   * @throws EngineException for another encoding
   */
  @SuppressWarnings("deprecation") // the stream stays, only its package will change
  static RequestBody of(InputStream body, RequestParameters parameters)
      throws EngineException, IOException {
    PushbackInputStream raw = new Unclosed(body);
    int first = raw.read();
    if (first < 0) {
      return new RequestBody(raw, raw); // an empty body is not compressed
    }
    raw.unread(first);
    InputStream plain =
        switch (parameters.contentEncoding()) {
          case "identity", "" -> raw;
          case "lz4" -> new LZ4FrameInputStream(raw);
          default ->
              throw EngineException.notImplemented(
                  "Content-Encoding " + parameters.contentEncoding() + ": use lz4 or none");
        };
    return new RequestBody(raw, parameters.flag("decompress") ? new Lz4InputStream(plain) : plain);
  }

  /**
   * Checks that the whole body was received. A decompressor may stop before the end of its input,
   * and then does not notice that the connection was cut.
   */
  void requireEnd() throws IOException {
    if (raw.read() >= 0) {
      throw new IOException("there are bytes after the compressed data");
    }
  }

  /** Decompressors close their input, but {@link #requireEnd} still has to read it. */
  private static final class Unclosed extends PushbackInputStream {
    Unclosed(InputStream body) {
      super(body, 1);
    }

    @Override
    public void close() {
      // the exchange closes its body
    }
  }
}
