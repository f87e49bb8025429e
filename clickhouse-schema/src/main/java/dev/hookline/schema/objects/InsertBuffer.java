package dev.hookline.schema.objects;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Collects RowBinary rows for each table, and inserts them 8 MiB at a time. Not thread-safe. */
public final class InsertBuffer {

  private static final int MAX_BUFFERED_BYTES = 8 << 20;

  private final ClickHouseClient writer;
  private final Map<String, ByteArrayOutputStream> buffers = new HashMap<>();

  /** Creates empty buffers. */
  public InsertBuffer(ClickHouseClient writer) {
    this.writer = writer;
  }

  /** Adds one row, which is in the table after {@link #flush} at the latest. */
  public void add(String table, Consumer<ByteArrayOutputStream> row) {
    ByteArrayOutputStream rows = buffers.computeIfAbsent(table, t -> new ByteArrayOutputStream());
    row.accept(rows);
    if (rows.size() >= MAX_BUFFERED_BYTES) {
      send(table);
    }
  }

  /** Inserts all buffered rows. */
  public void flush() {
    List.copyOf(buffers.keySet()).forEach(this::send);
  }

  private void send(String table) {
    writer.insert(table, "RowBinary", buffers.remove(table).toByteArray());
  }
}
