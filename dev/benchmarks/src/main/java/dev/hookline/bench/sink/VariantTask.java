package dev.hookline.bench.sink;

import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;
import java.util.List;

/**
 * The input of one measuring process.
 *
 * @param url of each shard, separated by semicolons
 * @param serverPid of the first shard
 * @param warmupSeconds from the first row to the measurement
 * @param rowsPerSecond limits the input; 0 for no limit
 */
record VariantTask(
    Variant variant,
    RowSize size,
    String url,
    String password,
    long serverPid,
    int warmupSeconds,
    int seconds,
    long rowsPerSecond,
    String directory) {

  static final String USER = EmbeddedClickHouse.WRITER;
  static final String DATABASE = MigrationSettings.DEFAULT_DATABASE;
  static final String TABLE = "bench_events";

  /**
   * The result of the process. Only {@code rowsWritten} includes the warm-up.
   *
   * @param checkpoints the checkpoints that completed during the measurement
   */
  record Result(
      double rowsPerSecond,
      long rowsWritten,
      double writerMicrosPerRow,
      double serverMicrosPerRow,
      List<Checkpoint> checkpoints) {}

  /** Duration and size of a completed checkpoint. */
  record Checkpoint(double millis, double mebibytes) {}

  Path file(String name) {
    return Path.of(directory, name);
  }
}
