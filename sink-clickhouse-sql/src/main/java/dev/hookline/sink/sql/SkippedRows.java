package dev.hookline.sink.sql;

import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.MetricGroup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the rows that {@code sink.skip-invalid-rows} drops. */
final class SkippedRows {
  private static final Logger LOG = LoggerFactory.getLogger(SkippedRows.class);

  private final Counter count;

  SkippedRows(MetricGroup metrics) {
    count = metrics.counter("invalidRowsSkipped");
  }

  void add(RuntimeException reason) {
    count.inc();
    // Log only the 1st, 2nd, 4th, 8th … row, so that a broken stream cannot flood the log.
    if (Long.bitCount(count.getCount()) == 1) {
      LOG.warn("skipped invalid row number {}: {}", count.getCount(), reason.getMessage());
    }
  }
}
