package dev.hookline.sink.clickhouse.internal.commit;

import dev.hookline.sink.clickhouse.internal.block.BlockFile;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.connector.sink2.InitContext;

/**
 * Tracks the blocks of one subtask that are sealed but not yet committed. It is used only for
 * limits and metrics, and Flink's state alone decides which blocks are sent.
 *
 * <p>Flink does not notify a writer when its blocks are committed, but a subtask's writer and
 * committer usually run in the same JVM, where they share this object. If the committer runs
 * elsewhere, blocks are no longer tracked once the writer has emitted them.
 *
 * <p>Thread-safe.
 */
public final class UncommittedBlocks {
  private static final Map<Key, UncommittedBlocks> SHARED = new HashMap<>();

  /**
   * Identifies one attempt of one subtask of one sink.
   *
   * @param sinkId the id that a sink's writer and committer share
   * @param subtasks the parallelism. If it differs between writer and committer, the committer with
   *     the same index receives other writers' blocks, so the two must not share an instance.
   */
  public record Key(UUID sinkId, JobID job, int subtask, int subtasks, int attempt) {
    /** Returns the key of the task with this context. */
    public static Key of(UUID sinkId, InitContext context) {
      return new Key(
          sinkId,
          context.getJobInfo().getJobId(),
          context.getTaskInfo().getIndexOfThisSubtask(),
          context.getTaskInfo().getNumberOfParallelSubtasks(),
          context.getTaskInfo().getAttemptNumber());
    }
  }

  private record Entry(int bytes, boolean inFile, long sealedAtMillis) {}

  private final Key key;
  private final Map<BlockToken, Entry> blocks = new LinkedHashMap<>();
  private long bytes;
  private long fileBytes;
  private boolean committing;
  private long committingSinceNanos;
  private int references;
  private boolean hasCommitter;

  private UncommittedBlocks(Key key) {
    this.key = key;
  }

  /**
   * Acquires the writer's instance, initially empty. The writer must {@linkplain #release()
   * release} it.
   */
  public static UncommittedBlocks ofWriter(Key key) {
    UncommittedBlocks shared = acquire(key, false);
    // After a JobManager failover, attempts are numbered from 0 again, so an old attempt that is
    // still being cancelled may have left blocks under the same key.
    shared.clear();
    return shared;
  }

  /** Acquires the committer's instance. The committer must {@linkplain #release() release} it. */
  public static UncommittedBlocks ofCommitter(Key key) {
    return acquire(key, true);
  }

  private static UncommittedBlocks acquire(Key key, boolean committer) {
    synchronized (SHARED) {
      UncommittedBlocks shared = SHARED.computeIfAbsent(key, UncommittedBlocks::new);
      shared.references++;
      synchronized (shared) {
        shared.hasCommitter |= committer;
      }
      return shared;
    }
  }

  /** Releases one reference. The last release unregisters the instance. */
  public void release() {
    synchronized (SHARED) {
      references--;
      if (references == 0) {
        SHARED.remove(key, this);
      }
    }
  }

  /** Adds a block. */
  public synchronized void sealed(PendingBlock block) {
    Entry entry =
        new Entry(block.compressedBytes(), block instanceof BlockFile, block.sealedAtMillis());
    blocks.put(block.token(), entry);
    bytes += entry.bytes();
    fileBytes += entry.inFile() ? entry.bytes() : 0;
  }

  /** Records that the writer has emitted all blocks to the committer. */
  public synchronized void emitted() {
    if (!hasCommitter) {
      clear();
    }
  }

  private synchronized void clear() {
    blocks.clear();
    bytes = 0;
    fileBytes = 0;
  }

  /** Removes a block that is in the table; ignores an unknown block, such as a restored block. */
  public synchronized void committed(BlockToken token) {
    Entry entry = blocks.remove(token);
    if (entry != null) {
      bytes -= entry.bytes();
      fileBytes -= entry.inFile() ? entry.bytes() : 0;
    }
  }

  synchronized boolean contains(BlockToken token) {
    return blocks.containsKey(token);
  }

  /** The compressed size of all blocks. */
  public synchronized long bytes() {
    return bytes;
  }

  /** The part of {@link #bytes()} that is in files. */
  public synchronized long fileBytes() {
    return fileBytes;
  }

  /** The part of {@link #bytes()} that is in memory. */
  public synchronized long memoryBytes() {
    return bytes - fileBytes;
  }

  synchronized void commitStarted() {
    committing = true;
    committingSinceNanos = System.nanoTime();
  }

  synchronized void commitEnded() {
    committing = false;
    notifyAll();
  }

  /**
   * Waits until the current commit ends, if it has already run for at least {@code age}. This
   * cannot deadlock, because the commit needs nothing from the writer, and succeeds or fails within
   * its retry budget.
   */
  public synchronized void awaitCommitOlderThan(Duration age) throws InterruptedException {
    while (committing
        && Duration.ofNanos(System.nanoTime() - committingSinceNanos).compareTo(age) >= 0) {
      wait();
    }
  }

  /** When the oldest block was sealed, in epoch millis; empty if there is none. */
  public synchronized OptionalLong oldestSealedAtMillis() {
    Iterator<Entry> entries = blocks.values().iterator();
    return entries.hasNext()
        ? OptionalLong.of(entries.next().sealedAtMillis())
        : OptionalLong.empty();
  }

  /** The number of shared objects in this JVM, for tests. */
  static int shared() {
    synchronized (SHARED) {
      return SHARED.size();
    }
  }
}
