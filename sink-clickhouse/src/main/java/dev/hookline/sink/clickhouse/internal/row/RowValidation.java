package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.sink.clickhouse.InvalidRow;
import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowValidator;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;

/**
 * Sends invalid rows to a side output. Whether a row is valid depends only on its value, so the
 * result is the same after a restart.
 *
 * @param <T> the stream's type
 */
public final class RowValidation<T> extends ProcessFunction<T, T> {
  private static final long serialVersionUID = 1L;

  private final RowValidator<T> validator;
  private final OutputTag<InvalidRow<T>> invalidRows;

  /** Creates the validation for one sink. */
  public RowValidation(RowValidator<T> validator, OutputTag<InvalidRow<T>> invalidRows) {
    this.validator = validator;
    this.invalidRows = invalidRows;
  }

  @Override
  public void processElement(T value, Context context, Collector<T> valid) {
    try {
      validator.validate(value);
    } catch (InvalidRowException e) {
      context.output(invalidRows, new InvalidRow<>(value, e.column(), e.getMessage()));
      return;
    }
    valid.collect(value);
  }
}
