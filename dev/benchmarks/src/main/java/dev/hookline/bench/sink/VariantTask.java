package dev.hookline.bench.sink;

import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;

/**
 * The input of one measuring process.
 *
 * @param warmupSeconds from the first row to the measurement
 * @param rowsPerSecond limits the input; 0 for no limit
 */
record VariantTask(
    Variant variant,
    String url,
    String password,
    long serverPid,
    int warmupSeconds,
    int seconds,
    long rowsPerSecond,
    long maxUncommittedBytes,
    String directory) {

  static final String USER = EmbeddedClickHouse.WRITER;
  static final String DATABASE = MigrationSettings.DEFAULT_DATABASE;
  static final String TABLE = "bench_events";

  Path file(String name) {
    return Path.of(directory, name);
  }
}
