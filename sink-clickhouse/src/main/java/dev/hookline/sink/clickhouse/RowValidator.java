package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.block.BlockAssembler;
import dev.hookline.sink.clickhouse.internal.row.BlockHeader;
import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.io.Serializable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a value fits the column types and the maximum block size, without contacting a
 * server. It uses the same encoder as the sink, so the two agree on what is valid. Not thread-safe.
 *
 * @param <T> the stream's type
 */
public final class RowValidator<T> implements Serializable {
  private static final long serialVersionUID = 1L;

  private final TableSchema schema;
  private final RowMapper<T> mapper;
  private final int maxRowBytes;
  private transient @Nullable RowEncoder<T> encoder;

  private RowValidator(TableSchema schema, RowMapper<T> mapper, int maxRowBytes) {
    this.schema = schema;
    this.mapper = mapper;
    this.maxRowBytes = maxRowBytes;
  }

  /** Creates a validator for a sink with these settings. */
  public static <T> RowValidator<T> of(TableSchema schema, RowMapper<T> mapper, int maxBlockBytes) {
    return new RowValidator<>(
        schema, mapper, BlockAssembler.maxRowBytes(BlockHeader.of(schema), maxBlockBytes));
  }

  /**
   * Validates a value by encoding it.
   *
   * @throws InvalidRowException if a column cannot hold its value, or the row is too large
   */
  public void validate(T value) {
    validRow(value);
  }

  /**
   * Validates a value and returns its row in RowBinary format. A sink with the same schema and the
   * mapper {@code (bytes, row) -> row.encodedRow(bytes)} writes these bytes without encoding the
   * value again.
   *
   * @throws InvalidRowException if a column cannot hold its value, or the row is too large
   */
  public byte[] encode(T value) {
    RowBuffer row = validRow(value);
    byte[] encoded = Arrays.copyOf(row.array(), row.size());
    row.clear();
    return encoded;
  }

  private RowBuffer validRow(T value) {
    if (encoder == null) {
      encoder = new RowEncoder<>(schema, mapper);
    }
    RowBuffer row = encoder.encode(value);
    if (row.size() > maxRowBytes) {
      throw new InvalidRowException(row.size(), maxRowBytes, mapper.describe(value));
    }
    return row;
  }
}
