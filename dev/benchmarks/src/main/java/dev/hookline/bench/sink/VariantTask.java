package dev.hookline.bench.sink;

import java.nio.file.Path;

/**
 * The measurement of one process.
 *
 * @param url the server's HTTP interface
 * @param table exists and is empty
 * @param warmupSeconds from the first row to the measurement
 * @param rowsPerSecond limit of the input; 0 for none
 * @param folder for results and checkpoints
 */
record VariantTask(
    Variant variant,
    String url,
    String user,
    String password,
    long serverPid,
    String database,
    String table,
    int warmupSeconds,
    int seconds,
    long rowsPerSecond,
    long maxUncommittedBytes,
    String folder) {

  /** The file for the {@link VariantRun}. */
  Path resultFile() {
    return Path.of(folder, "result.json");
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "VariantTask[" + variant + " into " + database + "." + table + "]";
  }
}
