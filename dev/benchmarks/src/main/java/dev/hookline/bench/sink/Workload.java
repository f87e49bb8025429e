package dev.hookline.bench.sink;

import java.io.IOException;
import java.util.List;

/** Writes rows into the table as fast as possible. */
interface Workload extends AutoCloseable {

  void start() throws Exception;

  /** Throws an exception if writing has failed. */
  void check() throws Exception;

  /** Ends the input, and returns when all rows are in the table. */
  void finish() throws Exception;

  long rowsWritten();

  /** Returns the completed checkpoints that were triggered since a time in epoch milliseconds. */
  default List<VariantResult.Checkpoint> checkpoints(long sinceMillis) throws Exception {
    return List.of();
  }

  @Override
  void close() throws IOException;
}
