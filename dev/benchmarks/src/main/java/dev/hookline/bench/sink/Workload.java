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

  /** The rows of the input so far. */
  long rowsWritten();

  /**
   * The completed checkpoints.
   *
   * @param sinceMillis only those that were triggered later, in ms since 1970
   */
  List<VariantRun.Checkpoint> checkpoints(long sinceMillis) throws Exception;

  @Override
  void close() throws IOException;
}
