package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.CommittingSinkWriter;
import org.apache.flink.api.connector.sink2.StatefulSinkWriter;

/**
 * The exactly-once writer, which seals blocks and emits them to the committer at each checkpoint.
 *
 * <p>If the task fails, the blocks since the last checkpoint are discarded, and their rows are read
 * again and sealed with new tokens. The writer's only state is the owner id of its block files (see
 * {@code BlockFileWriter}).
 *
 * @param <T> the stream's type
 */
final class SealingWriter<T>
    implements CommittingSinkWriter<T, PendingBlock>, StatefulSinkWriter<T, String> {

  private final RowBatcher<T> batcher;
  private final BlockBuffer buffer;
  private final String fileOwner;

  /** Takes ownership of {@code buffer}. */
  SealingWriter(RowBatcher<T> batcher, BlockBuffer buffer, String fileOwner) {
    this.batcher = batcher;
    this.buffer = buffer;
    this.fileOwner = fileOwner;
  }

  @Override
  public void write(T value, Context context) throws IOException, InterruptedException {
    buffer.addAll(batcher.add(value));
  }

  /** Does nothing: Flink calls {@link #prepareCommit()} next. */
  @Override
  public void flush(boolean endOfInput) {}

  @Override
  public Collection<PendingBlock> prepareCommit() throws IOException, InterruptedException {
    buffer.addAll(batcher.sealAll());
    return buffer.emit();
  }

  @Override
  public List<String> snapshotState(long checkpointId) {
    buffer.barrier(checkpointId);
    return List.of(fileOwner);
  }

  @Override
  public void close() {
    buffer.close();
  }
}
