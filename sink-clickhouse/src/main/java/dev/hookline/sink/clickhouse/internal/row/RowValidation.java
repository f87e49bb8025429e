package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.sink.clickhouse.InvalidRow;
import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.TableSchema;
import java.util.Objects;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;

/**
 * Sends invalid rows to a side output. It uses the sink's encoder, so both agree on what is valid.
 * The result depends on the value alone, so it is the same after a restart.
 *
 * @param <T> the stream's type
 */
public final class RowValidation<T> extends ProcessFunction<T, T> {
  private static final long serialVersionUID = 1L;

  private final TableSchema schema;
  private final RowMapper<T> mapper;
  private final int maxRowBytes;
  private final OutputTag<InvalidRow<T>> invalidRows;
  private transient RowEncoder<T> encoder;

  /**
   * Creates the validation for one sink.
   *
   * @param maxRowBytes the largest row that fits into a block
   */
  public RowValidation(
      TableSchema schema,
      RowMapper<T> mapper,
      int maxRowBytes,
      OutputTag<InvalidRow<T>> invalidRows) {
    this.schema = schema;
    this.mapper = mapper;
    this.maxRowBytes = maxRowBytes;
    this.invalidRows = Objects.requireNonNull(invalidRows, "invalidRows");
  }

  @Override
  public void open(OpenContext context) {
    encoder = new RowEncoder<>(schema, mapper);
  }

  @Override
  public void processElement(T value, Context context, Collector<T> valid) {
    try {
      int bytes = encoder.encode(value).size();
      if (bytes > maxRowBytes) {
        throw new InvalidRowException(bytes, maxRowBytes, value);
      }
    } catch (InvalidRowException e) {
      context.output(invalidRows, new InvalidRow<>(value, e.column(), e.getMessage()));
      return;
    }
    valid.collect(value);
  }
}
