package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.BlockInserter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import org.apache.flink.api.common.operators.ProcessingTimeService;
import org.apache.flink.api.connector.sink2.SinkWriter;

/**
 * The at-least-once writer. It flushes all rows before each checkpoint, so it has no state.
 *
 * <p>A full block is inserted in the background while the task fills the next one. If that block
 * fills up first, the task waits, which causes backpressure and bounds memory. Checkpoints and the
 * flush timer wait until all rows are in the table.
 *
 * @param <T> the stream's type
 */
final class InsertingWriter<T> implements SinkWriter<T> {
  private final RowBatcher<T> batcher;
  private final BackgroundInserter inserter;
  private final WriterMetrics metrics;
  private final ProcessingTimeService timers;
  private final Duration flushInterval;

  /** The flush timer; null if no row is buffered. */
  private ScheduledFuture<?> timer;

  /** Takes ownership of {@code inserter}. */
  InsertingWriter(
      RowBatcher<T> batcher,
      BlockInserter inserter,
      WriterMetrics metrics,
      ProcessingTimeService timers,
      Duration flushInterval) {
    this.batcher = batcher;
    this.inserter = new BackgroundInserter(inserter);
    this.metrics = metrics;
    this.timers = timers;
    this.flushInterval = flushInterval;
  }

  @Override
  public void write(T value, Context context) throws IOException, InterruptedException {
    insert(batcher.add(value));
    if (timer == null && !batcher.isEmpty()) {
      timer =
          timers.registerTimer(
              timers.getCurrentProcessingTime() + flushInterval.toMillis(), time -> onTimer());
    }
  }

  /** Called at each checkpoint and at the end of the input. */
  @Override
  public void flush(boolean endOfInput) throws IOException, InterruptedException {
    flush();
  }

  private void onTimer() throws IOException, InterruptedException {
    timer = null;
    flush();
  }

  private void flush() throws IOException, InterruptedException {
    insert(batcher.sealAll());
    long started = System.nanoTime();
    inserter.awaitInserted();
    countBackPressure(started);
  }

  private void insert(List<SealedBlock> blocks) throws IOException, InterruptedException {
    for (SealedBlock block : blocks) {
      metrics.sealed(block);
      long started = System.nanoTime();
      inserter.insert(block);
      countBackPressure(started);
    }
  }

  private void countBackPressure(long started) {
    metrics.backPressure(Duration.ofNanos(System.nanoTime() - started).toMillis());
  }

  @Override
  public void close() {
    if (timer != null) {
      timer.cancel(false);
    }
    inserter.close();
  }
}
