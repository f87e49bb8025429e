package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;

/**
 * Checks the values of one type and writes them in RowBinary. The methods for primitives avoid
 * boxing; by default they call {@link #write}.
 */
interface ValueCodec {
  /**
   * Writes a value.
   *
   * @throws InvalidValueException if the type cannot hold it
   */
  void write(RowBinaryFormatSerializer out, Object value) throws IOException;

  default void writeLong(RowBinaryFormatSerializer out, long value) throws IOException {
    write(out, value);
  }

  default void writeDouble(RowBinaryFormatSerializer out, double value) throws IOException {
    write(out, value);
  }

  default void writeEpochMillis(RowBinaryFormatSerializer out, long value) throws IOException {
    throw new InvalidValueException("it does not accept times");
  }
}
