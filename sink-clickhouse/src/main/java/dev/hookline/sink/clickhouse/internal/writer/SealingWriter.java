package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.commit.UncommittedBlocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.CommittingSinkWriter;

/**
 * Seals blocks and emits them to the committer at each checkpoint.
 *
 * <p>The writer has no state. If the task fails, the blocks since the last checkpoint are
 * discarded. Their rows are read again and sealed with new tokens.
 *
 * @param <T> the stream's type
 */
final class SealingWriter<T> implements CommittingSinkWriter<T, SealedBlock> {
  private final RowBatcher<T> batcher;
  private final UncommittedBlocks uncommitted;
  private final Throttle throttle;
  private final WriterMetrics metrics;
  private List<SealedBlock> sealed = new ArrayList<>();
  private boolean closed;

  /** Takes ownership of {@code uncommitted}. */
  SealingWriter(
      RowBatcher<T> batcher,
      UncommittedBlocks uncommitted,
      Throttle throttle,
      WriterMetrics metrics) {
    this.batcher = batcher;
    this.uncommitted = uncommitted;
    this.throttle = throttle;
    this.metrics = metrics;
  }

  @Override
  public void write(T value, Context context) throws InterruptedException {
    long openBefore = batcher.openBytes();
    long newlySealed = keepUntilCheckpoint(batcher.add(value));
    long openAfter = batcher.openBytes();
    throttle.pace(
        Math.max(0, newlySealed + openAfter - openBefore), uncommitted.bytes() + openAfter);
  }

  /** Does nothing: Flink calls {@link #prepareCommit()} next. */
  @Override
  public void flush(boolean endOfInput) {}

  @Override
  public Collection<SealedBlock> prepareCommit() {
    keepUntilCheckpoint(batcher.sealAll());
    List<SealedBlock> emitted = sealed;
    sealed = new ArrayList<>();
    uncommitted.emitted();
    throttle.checkpoint();
    return emitted;
  }

  /** Buffers the blocks until the next checkpoint, and returns their compressed size. */
  private long keepUntilCheckpoint(List<SealedBlock> blocks) {
    long bytes = 0;
    for (SealedBlock block : blocks) {
      uncommitted.sealed(block);
      metrics.sealed(block);
      sealed.add(block);
      bytes += block.frame().length;
    }
    return bytes;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      uncommitted.release();
    }
  }
}
