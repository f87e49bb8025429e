package dev.hookline.bench.sink;

import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;
import java.util.List;

/**
 * The parameters that {@link SinkBench} passes to the process that measures one variant.
 *
 * @param url the URLs of the shards, separated by semicolons
 * @param serverPid the process id of the first shard's server
 * @param warmupSeconds the time from the first row until the measurement begins
 * @param rowsPerSecond the rate limit of the source; 0 for no limit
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
   * The measurements of one variant. Only {@code rowsWritten} includes the warm-up.
   *
   * @param checkpoints the checkpoints that completed during the measurement
   */
  record Result(
      double rowsPerSecond,
      long rowsWritten,
      double writerMicrosPerRow,
      double serverMicrosPerRow,
      List<Checkpoint> checkpoints) {}

  record Checkpoint(double millis, double mebibytes) {}

  Path file(String name) {
    return Path.of(directory, name);
  }
}
