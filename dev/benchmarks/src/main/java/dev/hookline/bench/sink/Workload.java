package dev.hookline.bench.sink;

import java.util.List;

/** Writes rows into the benchmark's table, as fast as possible unless {@code --rate} is given. */
interface Workload {

  void start() throws Exception;

  /** Ends the input, waits until all rows are in the table, and returns their number. */
  long finish() throws Exception;

  /** Returns the completed checkpoints that were triggered since a time in epoch milliseconds. */
  default List<VariantTask.Checkpoint> checkpoints(long sinceMillis) throws Exception {
    return List.of();
  }
}
