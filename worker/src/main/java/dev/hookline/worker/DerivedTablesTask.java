package dev.hookline.worker;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.DerivedTableService;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts the schedule of the derived tables after ClickHouse's clock was set back. */
final class DerivedTablesTask implements PeriodicTask {

  static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(DerivedTablesTask.class);

  private final DerivedTableService tables;

  DerivedTablesTask(ClickHouseClient writer) {
    this.tables = new DerivedTableService(writer, LOG::info);
  }

  @Override
  public void runOnce() {
    tables.resumeSchedules();
  }
}
