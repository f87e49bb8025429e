package dev.hookline.bench.sink;

import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;

/**
 * The parameters that {@link SinkBench} passes to the process that measures one variant.
 *
 * @param warmupSeconds the time from the first row until the measurement begins
 */
record VariantTask(
    Variant variant,
    RowSize size,
    String url,
    String password,
    int warmupSeconds,
    int seconds,
    String directory) {

  static final String USER = EmbeddedClickHouse.WRITER;
  static final String DATABASE = MigrationSettings.DEFAULT_DATABASE;
  static final String TABLE = "bench_events";

  /** The measurements of one variant. Only {@code rowsWritten} includes the warm-up. */
  record Result(double rowsPerSecond, long rowsWritten) {}

  Path file(String name) {
    return Path.of(directory, name);
  }
}
