package dev.hookline.bench.sink;

import java.util.List;

/**
 * The result of a {@link VariantTask}. The CPU times exclude the warm-up.
 *
 * @param rates rows per second for each time window
 * @param rowsWritten all rows, including the warm-up
 * @param heapBytes the largest heap use after a garbage collection
 */
record VariantResult(
    List<Double> rates,
    long rowsWritten,
    long rowsMeasured,
    List<Checkpoint> checkpoints,
    long heapBytes,
    long writerCpuNanos,
    long serverCpuNanos) {

  /** Duration and size of a completed checkpoint. */
  record Checkpoint(long millis, long bytes) {}
}
