package dev.hookline.bench.sink;

import dev.hookline.bench.rows.ExampleRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The baseline: client-v2 sends prepared blocks, with the sink's settings. */
final class ClientWorkload implements Workload {
  /** The first inserts show how many blocks the measurement needs. */
  private static final long TRIAL_ROWS = 40_000;

  /** The trial is slower than the measurement, because the JVM has not compiled the code yet. */
  private static final double MARGIN = 2.5;

  private final VariantTask task;
  private final BareInserter inserter;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final AtomicLong rowsWritten = new AtomicLong();
  private Future<Void> sender;
  private PreparedBlocks blocks;
  private volatile boolean finishing;

  ClientWorkload(VariantTask task) {
    this.task = task;
    this.inserter = new BareInserter(task.url(), task.password(), VariantTask.DATABASE);
  }

  @Override
  public void start() throws Exception {
    ExampleRows rows = ExampleRows.load();
    Path file = task.file("blocks.bin");
    long start;
    try (PreparedBlocks trial = new PreparedBlocks(rows, 0, TRIAL_ROWS, file)) {
      start = System.nanoTime();
      thread.submit(() -> send(trial)).get(2, TimeUnit.MINUTES);
    }
    double rowsPerSecond = TRIAL_ROWS * 1e9 / (System.nanoTime() - start);
    // A short measurement still lasts until its first window is complete.
    long seconds = Math.max(task.seconds(), 2 * task.variant().window().toSeconds());
    long needed = (long) (rowsPerSecond * MARGIN * (task.warmupSeconds() + seconds));
    blocks = new PreparedBlocks(rows, TRIAL_ROWS, TRIAL_ROWS + needed, file);
    sender = thread.submit(() -> send(blocks));
  }

  @Override
  public void check() throws Exception {
    if (sender.isDone()) {
      sender.get();
      throw new IllegalStateException(
          "all " + rowsWritten + " prepared rows were sent before the end");
    }
  }

  @Override
  public void finish() throws Exception {
    finishing = true;
    sender.get(2, TimeUnit.MINUTES);
  }

  @Override
  public long rowsWritten() {
    return rowsWritten.get();
  }

  @Override
  public void close() throws IOException {
    thread.shutdownNow();
    inserter.close();
    if (blocks != null) {
      blocks.close();
    }
  }

  private Void send(PreparedBlocks source) throws IOException, InterruptedException {
    while (source.hasNext() && !finishing) {
      rowsWritten.addAndGet(source.insertNext(inserter, VariantTask.TABLE));
    }
    return null;
  }
}
