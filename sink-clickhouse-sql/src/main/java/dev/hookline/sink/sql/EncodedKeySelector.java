package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.nio.charset.StandardCharsets;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.table.data.RowData;

/**
 * Uses the RowBinary encoding of some columns as a row's key. Unlike Flink's internal format, this
 * encoding does not change between Flink versions.
 */
final class EncodedKeySelector implements KeySelector<RowData, String> {
  private static final long serialVersionUID = 1L;

  private final RowDataMapper columns;
  private transient RowEncoder<RowData> encoder;

  EncodedKeySelector(RowDataMapper columns) {
    this.columns = columns;
  }

  @Override
  public String getKey(RowData row) {
    if (encoder == null) {
      encoder = new RowEncoder<>(columns.schema(), columns);
    }
    RowBuffer key = encoder.encode(row);
    return new String(key.array(), 0, key.size(), StandardCharsets.ISO_8859_1);
  }
}
