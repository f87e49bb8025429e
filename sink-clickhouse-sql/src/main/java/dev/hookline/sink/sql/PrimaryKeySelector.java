package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.nio.charset.StandardCharsets;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.table.data.RowData;

/** Returns a row's primary key as ClickHouse stores it, which no version of Flink changes. */
final class PrimaryKeySelector implements KeySelector<RowData, String> {
  private static final long serialVersionUID = 1L;

  private final RowDataMapper primaryKey;
  private transient RowEncoder<RowData> encoder;

  PrimaryKeySelector(RowDataMapper primaryKey) {
    this.primaryKey = primaryKey;
  }

  @Override
  public String getKey(RowData row) {
    if (encoder == null) {
      encoder = new RowEncoder<>(primaryKey.schema(), primaryKey);
    }
    RowBuffer key = encoder.encode(row);
    return new String(key.array(), 0, key.size(), StandardCharsets.ISO_8859_1);
  }
}
