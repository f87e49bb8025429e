package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import com.clickhouse.client.api.data_formats.internal.BinaryStreamReader;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jpountz.lz4.LZ4FrameInputStream;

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

  /** Returns the type of each column of a block, by name and in the block's order. */
  public static Map<String, String> read(byte[] lz4Frame) {
    try (InputStream in = new LZ4FrameInputStream(new ByteArrayInputStream(lz4Frame))) {
      int count = BinaryStreamReader.readVarInt(in);
      List<String> names = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        names.add(readString(in));
      }
      Map<String, String> types = new LinkedHashMap<>();
      for (String name : names) {
        types.put(name, readString(in));
      }
      return types;
    } catch (IOException e) {
      throw new UncheckedIOException("a block has no valid header", e);
    }
  }

  private static String readString(InputStream in) throws IOException {
    return new String(in.readNBytes(BinaryStreamReader.readVarInt(in)), StandardCharsets.UTF_8);
  }
}
