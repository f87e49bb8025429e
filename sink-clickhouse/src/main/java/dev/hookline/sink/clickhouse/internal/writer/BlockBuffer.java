package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.internal.block.BlockFile;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.commit.UncommittedBlocks;
import dev.hookline.sink.clickhouse.internal.files.BlockFileWriter;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a writer's sealed blocks until the next checkpoint, in memory up to {@code
 * maxUncommittedBytes} and in files beyond that.
 *
 * <p>It never waits for a checkpoint to free memory, because the barrier may be queued behind the
 * rows that are being written. It waits only for a commit that is already running. Not thread-safe.
 */
final class BlockBuffer implements AutoCloseable {

  private final SinkSettings settings;
  private final Duration checkpointInterval;
  private final UncommittedBlocks uncommitted;
  private final Optional<BlockFileWriter> files;
  private final WriterMetrics metrics;
  private List<PendingBlock> blocks = new ArrayList<>();
  private long bytesInMemory;
  private boolean closed;

  /** Takes ownership of {@code uncommitted}, and of {@code files} if the sink has a directory. */
  BlockBuffer(
      SinkSettings settings,
      Duration checkpointInterval,
      UncommittedBlocks uncommitted,
      Optional<BlockFileWriter> files,
      WriterMetrics metrics) {
    this.settings = settings;
    this.checkpointInterval = checkpointInterval;
    this.uncommitted = uncommitted;
    this.files = files;
    this.metrics = metrics;
  }

  /**
   * Adds blocks.
   *
   * @throws IOException if a block fits neither into memory nor into the directory
   */
  void addAll(List<SealedBlock> sealed) throws IOException, InterruptedException {
    for (SealedBlock block : sealed) {
      if (!fitsIntoMemory(block)) {
        // Apply backpressure if a commit takes longer than a checkpoint interval. ClickHouse is
        // then slower than the stream, and each checkpoint would be larger than the last.
        awaitCommitOlderThan(fitsIntoFiles(block) ? checkpointInterval : Duration.ZERO);
      }
      PendingBlock pending = fitsIntoMemory(block) ? block : writeFile(block);
      uncommitted.sealed(pending);
      metrics.sealed(block);
      blocks.add(pending);
      bytesInMemory += pending instanceof SealedBlock ? block.compressedBytes() : 0;
    }
  }

  /**
   * Whether a block may stay in memory. If files are available, a checkpoint may use only half of
   * the budget, because Flink copies its blocks several times. The other half is for the checkpoint
   * that is being committed.
   */
  private boolean fitsIntoMemory(SealedBlock block) {
    long budget = settings.maxUncommittedBytes();
    return uncommitted.memoryBytes() + block.compressedBytes() <= budget
        && (files.isEmpty() || bytesInMemory + block.compressedBytes() <= budget / 2);
  }

  private boolean fitsIntoFiles(SealedBlock block) {
    return files.isPresent()
        && uncommitted.fileBytes() + block.compressedBytes() <= settings.maxBlockFilesBytes();
  }

  private void awaitCommitOlderThan(Duration age) throws InterruptedException {
    long started = System.nanoTime();
    uncommitted.awaitCommitOlderThan(age);
    metrics.backPressure(Duration.ofNanos(System.nanoTime() - started).toMillis());
  }

  private BlockFile writeFile(SealedBlock block) throws IOException {
    if (files.isEmpty()) {
      throw new IOException(
          ("the uncommitted rows of a subtask exceed maxUncommittedBytes (%d), and the sink has no"
                  + " directory for the rest: set execution.checkpointing.dir or blocksDirectory")
              .formatted(settings.maxUncommittedBytes()));
    }
    if (!fitsIntoFiles(block)) {
      throw new IOException(
          ("the uncommitted rows of a subtask exceed maxBlockFilesBytes (%d): raise it or the"
                  + " parallelism, take checkpoints more often, or use the delivery mode AT_LEAST_ONCE")
              .formatted(settings.maxBlockFilesBytes()));
    }
    return files.get().write(block);
  }

  /** Removes and returns all blocks, for the committer. */
  List<PendingBlock> emit() throws IOException {
    if (files.isPresent()) {
      files.get().emitted();
    }
    uncommitted.emitted();
    List<PendingBlock> emitted = blocks;
    blocks = new ArrayList<>();
    bytesInMemory = 0;
    return emitted;
  }

  /** Records the barrier that follows {@link #emit()}. */
  void barrier(long checkpointId) {
    files.ifPresent(writer -> writer.barrier(checkpointId));
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      uncommitted.release();
      files.ifPresent(BlockFileWriter::close);
    }
  }
}
