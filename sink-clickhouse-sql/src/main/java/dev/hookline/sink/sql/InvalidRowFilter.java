package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowValidator;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFilterFunction;
import org.apache.flink.metrics.Counter;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.JoinedRowData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drops and counts the rows that the table cannot hold. */
final class InvalidRowFilter extends RichFilterFunction<RowData> {

  private static final long serialVersionUID = 1L;
  private static final Logger LOG = LoggerFactory.getLogger(InvalidRowFilter.class);

  /**
   * Placeholders for the version and the deletion flag, which are appended only after this filter.
   * A sink without a primary key ignores them.
   */
  private static final RowData VERSION = GenericRowData.of(0L, false);

  private final RowValidator<RowData> validator;
  private transient Counter skipped;

  InvalidRowFilter(RowValidator<RowData> validator) {
    this.validator = validator;
  }

  @Override
  public void open(OpenContext context) {
    skipped = getRuntimeContext().getMetricGroup().counter("invalidRowsSkipped");
  }

  @Override
  public boolean filter(RowData row) {
    try {
      validator.validate(new JoinedRowData(row, VERSION));
      return true;
    } catch (InvalidRowException e) {
      skipped.inc();
      // Log only the 1st, 2nd, 4th, 8th … row, so that a broken stream cannot flood the log.
      if (Long.bitCount(skipped.getCount()) == 1) {
        LOG.warn("skipped invalid row number {}: {}", skipped.getCount(), e.getMessage());
      }
      return false;
    }
  }
}
