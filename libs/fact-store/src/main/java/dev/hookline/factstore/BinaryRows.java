package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Streams the result of a query in RowBinary. */
final class BinaryRows {

  /** Reads exactly one row. */
  interface RowReader {
    void read(DataInputStream in) throws IOException;
  }

  private BinaryRows() {}

  static void forEach(ClickHouseClient clickHouse, String sql, RowReader reader) {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(clickHouse.run(sql, "RowBinary")))) {
      for (in.mark(1); in.read() >= 0; in.mark(1)) {
        in.reset();
        reader.read(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "ClickHouse at " + clickHouse.url() + " sent half a result", e);
    }
  }
}
