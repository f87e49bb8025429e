package dev.hookline.standalone.servers.clickhouse.embedded;

import com.sun.jna.Pointer;
import java.util.Arrays;

/**
 * An INSERT that takes its rows in pieces. The rows must not pass through the SQL parser: it ends
 * inline data at an empty line and runs the rest as a statement. Closing before {@link #finish} has
 * returned aborts the insert.
 */
final class InsertStream implements AutoCloseable {
  private final Pointer stream;

  private InsertStream(Pointer stream) {
    this.stream = stream;
  }

  static InsertStream of(Pointer stream) throws EngineException {
    if (stream == null) {
      throw EngineException.of("the engine returned no insert stream");
    }
    InsertStream opened = new InsertStream(stream);
    String error = opened.error();
    if (error != null) {
      opened.close();
      throw EngineException.of(error);
    }
    return opened;
  }

  void append(byte[] bytes, int length) throws EngineException {
    byte[] piece = length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    if (Chdb.chdb_stream_append(stream, piece, length) != 0) {
      String error = error();
      throw EngineException.of(error == null ? "the insert stream refuses more data" : error);
    }
  }

  /** Writes the rows. */
  EngineResult finish() throws EngineException {
    return EngineResult.take(Chdb.chdb_stream_done(stream));
  }

  /** Aborts an unfinished insert and frees the stream. */
  @Override
  public void close() {
    Chdb.chdb_stream_cancel_insert(stream);
    Chdb.chdb_destroy_insert_stream(stream);
  }

  private String error() {
    Pointer error = Chdb.chdb_stream_insert_error(stream);
    return error == null ? null : error.getString(0, "UTF-8");
  }
}
