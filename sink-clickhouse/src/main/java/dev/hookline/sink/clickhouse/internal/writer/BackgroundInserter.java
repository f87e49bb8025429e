package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.BlockInserter;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Inserts one block at a time in a background thread, while the task fills the next. Blocks keep
 * their order.
 *
 * <p>If an insert fails, every later call throws its exception. So blocks are in the table only
 * after {@link #awaitInserted()} has returned.
 *
 * <p>Not thread-safe.
 */
final class BackgroundInserter implements AutoCloseable {
  private final BlockInserter inserter;
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          0,
          1,
          ServerConnection.IDLE_TIMEOUT.toSeconds(),
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          work -> {
            Thread insert = new Thread(work, "clickhouse-sink-insert");
            insert.setDaemon(true);
            return insert;
          });
  private Future<?> running;

  /** Takes ownership of {@code inserter}. */
  BackgroundInserter(BlockInserter inserter) {
    this.inserter = inserter;
  }

  /**
   * Waits for the previous block, then starts to insert this one.
   *
   * @throws IOException if a previous block could not be inserted; this one is not sent
   */
  void insert(SealedBlock block) throws IOException, InterruptedException {
    awaitInserted();
    running =
        thread.submit(
            () -> {
              inserter.insert(block, inserter.newRetryBudget());
              return null;
            });
  }

  /**
   * Returns when all blocks are in the table.
   *
   * @throws IOException if a block could not be inserted
   */
  void awaitInserted() throws IOException, InterruptedException {
    if (running == null) {
      return;
    }
    try {
      running.get();
      running = null;
    } catch (ExecutionException e) {
      // Keep the failed future in "running", so that every later call fails too.
      if (e.getCause() instanceof IOException ioFailure) {
        throw ioFailure;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IOException("a block was not sent", e.getCause());
    }
  }

  /** Aborts a running insert. */
  @Override
  public void close() {
    thread.shutdownNow();
    inserter.close();
  }
}
