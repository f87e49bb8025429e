package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the header of RowBinaryWithNamesAndTypes: the number of columns, then their names, then
 * their types. The server matches columns by name, so it accepts a block that was sealed before an
 * ADD COLUMN.
 */
public final class BlockHeader {
  private BlockHeader() {}

  /** Returns the header for a schema's columns, followed by {@code ingest_block}. */
  public static byte[] of(TableSchema schema) {
    List<Column> columns = new ArrayList<>(schema.columns());
    columns.add(Column.of(TableSchema.INGEST_BLOCK, "UUID"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RowBinaryFormatSerializer out = new RowBinaryFormatSerializer(bytes);
    try {
      RowBinaryFormatSerializer.writeSize(bytes, columns.size());
      for (Column column : columns) {
        out.writeString(column.name());
      }
      for (Column column : columns) {
        out.writeString(column.type());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("a write to memory failed", e);
    }
    return bytes.toByteArray();
  }
}
