package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowValidator;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFilterFunction;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.JoinedRowData;

/** Drops and counts the rows that the table cannot hold. */
final class InvalidRowFilter extends RichFilterFunction<RowData> {

  private static final long serialVersionUID = 1L;

  /**
   * Placeholders for the version and the deletion flag, which are appended only after this filter.
   * A sink without a primary key ignores them.
   */
  private static final RowData VERSION = GenericRowData.of(0L, false);

  private final RowValidator<RowData> validator;
  private transient SkippedRows skipped;

  InvalidRowFilter(RowValidator<RowData> validator) {
    this.validator = validator;
  }

  @Override
  public void open(OpenContext context) {
    skipped = new SkippedRows(getRuntimeContext().getMetricGroup());
  }

  @Override
  public boolean filter(RowData row) {
    try {
      validator.validate(new JoinedRowData(row.getRowKind(), row, VERSION));
      return true;
    } catch (InvalidRowException | IncompleteDeleteException e) {
      skipped.add(e);
      return false;
    }
  }
}
