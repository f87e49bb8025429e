package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.client.BlockInserter;
import dev.hookline.sink.clickhouse.internal.client.RetryBudget;
import dev.hookline.sink.clickhouse.internal.files.CommitLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Inserts blocks over several connections at the same time. Each connection takes the next block
 * when it is free. With one connection the blocks keep their order.
 *
 * <p>Not thread-safe; another thread may call {@link #close()}.
 */
final class ParallelInserter implements AutoCloseable {
  /** Opens a connection. */
  @FunctionalInterface
  interface Opener {
    BlockInserter open() throws IOException, InterruptedException;
  }

  private final Opener opener;
  private final int connections;
  private final List<BlockInserter> inserters = new ArrayList<>();
  private ExecutorService threads;

  /** Creates an inserter that opens its connections on first use. */
  ParallelInserter(Opener opener, int connections) {
    this.opener = opener;
    this.connections = connections;
  }

  /**
   * Inserts the blocks, and returns when all are in the table.
   *
   * @param written called after each block, by several threads
   * @throws IOException the first failure, with the others suppressed; some blocks may be in the
   *     table
   */
  void insert(Collection<PendingBlock> blocks, CommitLog log, Consumer<PendingBlock> written)
      throws IOException, InterruptedException {
    int neededConnections = Math.max(1, Math.min(connections, blocks.size()));
    while (inserters.size() < neededConnections) {
      inserters.add(opener.open());
    }
    Queue<PendingBlock> pending = new ConcurrentLinkedQueue<>(blocks);
    AtomicBoolean failed = new AtomicBoolean();
    if (neededConnections == 1) {
      insertAll(inserters.get(0), pending, log, failed, written);
      return;
    }
    if (threads == null) {
      threads = Executors.newFixedThreadPool(connections, ParallelInserter::thread);
    }
    List<Future<?>> running = new ArrayList<>();
    for (BlockInserter inserter : inserters.subList(0, neededConnections)) {
      running.add(
          threads.submit(
              () -> {
                insertAll(inserter, pending, log, failed, written);
                return null;
              }));
    }
    awaitAll(running);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "clickhouse-sink-insert");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Inserts blocks from the queue over one connection. Each connection has its own retry budget.
   */
  private static void insertAll(
      BlockInserter inserter,
      Queue<PendingBlock> pending,
      CommitLog log,
      AtomicBoolean failed,
      Consumer<PendingBlock> written)
      throws IOException, InterruptedException {
    RetryBudget retries = inserter.newRetryBudget();
    boolean done = false;
    try {
      while (!failed.get()) {
        PendingBlock block = pending.poll();
        if (block == null) {
          break;
        }
        log.commit(block, rows -> inserter.insert(rows, retries));
        written.accept(block);
      }
      done = true;
    } finally {
      if (!done) {
        failed.set(true);
      }
    }
  }

  private static void awaitAll(List<Future<?>> running) throws IOException, InterruptedException {
    IOException firstFailure = null;
    try {
      for (Future<?> insert : running) {
        try {
          insert.get();
        } catch (ExecutionException e) {
          firstFailure = combine(firstFailure, e.getCause());
        }
      }
    } finally {
      // Has an effect only if this wait was interrupted.
      running.forEach(insert -> insert.cancel(true));
    }
    if (firstFailure != null) {
      throw firstFailure;
    }
  }

  private static IOException combine(IOException firstFailure, Throwable next) {
    if (next instanceof Error error) {
      throw error;
    }
    IOException failure =
        next instanceof IOException ioFailure
            ? ioFailure
            : new IOException("a block was not sent", next);
    if (firstFailure == null) {
      return failure;
    }
    firstFailure.addSuppressed(failure);
    return firstFailure;
  }

  /** Aborts running inserts. */
  @Override
  public void close() {
    if (threads != null) {
      threads.shutdownNow();
    }
    inserters.forEach(BlockInserter::close);
  }
}
