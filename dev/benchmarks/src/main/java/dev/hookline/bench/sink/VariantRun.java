package dev.hookline.bench.sink;

import java.util.List;

/**
 * The result of a {@link VariantTask}.
 *
 * @param rates rows per second for each time window
 * @param rowsWritten all rows, including the warm-up
 * @param rowsMeasured rows that arrived during the measurement
 * @param heapBytes largest heap use after a garbage collection
 * @param clientCpuNanos CPU time of the writing process during the measurement
 * @param serverCpuNanos CPU time of the server during the measurement
 */
record VariantRun(
    List<Double> rates,
    long rowsWritten,
    long rowsMeasured,
    List<Checkpoint> checkpoints,
    long heapBytes,
    long clientCpuNanos,
    long serverCpuNanos) {

  /** Duration and size of a completed checkpoint. */
  record Checkpoint(long millis, long bytes) {}
}
