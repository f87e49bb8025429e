package dev.hookline.sink.clickhouse.internal.files;

import dev.hookline.sink.clickhouse.BlockNotWrittenException;
import dev.hookline.sink.clickhouse.internal.block.BlockFile;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.files.AttemptDirectory.Entry;
import dev.hookline.sink.clickhouse.internal.files.ReceiptStore.Receipt;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.flink.core.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a block is already committed to the table that this job writes, and records the
 * commits (ADR 0019). There are two proofs:
 *
 * <ul>
 *   <li>A marker replaces the block files that were committed to the table in their names.
 *   <li>A receipt covers any other block. It is void after a restart of the server, which may have
 *       been a power cut.
 * </ul>
 *
 * <p>A block without a proof is sent. If that is impossible, the error names one file with which an
 * operator can skip all such blocks of the restored checkpoint.
 *
 * <p>A commit calls {@link #begin}, then {@link #commit} for each block from any thread, and then
 * {@link #end}.
 */
public final class CommitLog {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLog.class);

  /**
   * A savepoint also has the blocks of the aborted checkpoints before it, each with its own commit.
   */
  private static final int RECENT_COMMITS = 16;

  /** A block that was sealed this long after the task's start is certainly not a restored one. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

  /** Inserts a block, and returns when it is in the table. */
  @FunctionalInterface
  public interface Insert {
    /** Runs the insert, with its retries. */
    void run(SealedBlock block) throws BlockNotWrittenException, InterruptedException;
  }

  private final Optional<Path> root;
  private final OptionalLong restoredCheckpoint;
  private final Optional<ReceiptStore> receipts;
  private final Deque<List<Receipt>> unsaved = new ArrayDeque<>();
  private final long createdAtMillis = System.currentTimeMillis();

  /** The directories in which the current commit has a skipped file, or one of another job. */
  private final Set<Path> keptDirectories = ConcurrentHashMap.newKeySet();

  private volatile List<TableIdentity> tables = List.of();
  private volatile Map<String, List<Receipt>> restoredReceipts = Map.of();

  /**
   * Creates the log of one committer.
   *
   * @param root the block directory of the sink's table; without it, nothing is recorded
   */
  public CommitLog(Optional<Path> root, OptionalLong restoredCheckpoint) {
    this.root = root;
    this.restoredCheckpoint = restoredCheckpoint;
    this.receipts = root.map(ReceiptStore::new);
  }

  /** Returns whether the task has started from a checkpoint or savepoint. */
  public boolean hasRestoredCheckpoint() {
    return restoredCheckpoint.isPresent();
  }

  /**
   * Sets the table of each shard, before the first {@link #commit}. Further calls change nothing.
   */
  public void connected(List<TableIdentity> tables) {
    if (this.tables.isEmpty()) {
      this.tables = tables;
    }
  }

  /** Starts the commit of one checkpoint's blocks. */
  public synchronized void begin(Collection<PendingBlock> blocks) {
    if (restoredCheckpoint.isPresent() && receipts.isPresent()) {
      restoredReceipts =
          receipts.get().find(blocks).stream().collect(Collectors.groupingBy(Receipt::token));
    }
    unsaved.add(new ArrayList<>());
    if (unsaved.size() > RECENT_COMMITS) {
      unsaved.remove();
    }
  }

  /**
   * Inserts a block, unless it is known to be committed.
   *
   * @throws IOException if the insert fails, or if the block's file is missing or damaged
   */
  public void commit(PendingBlock block, Insert insert) throws IOException, InterruptedException {
    Optional<TableIdentity> table = TableIdentity.find(block.shard(), tables);
    if (table.isPresent() && hasReceipt(block, table.get())) {
      return;
    }
    Optional<SealedBlock> rows =
        block instanceof BlockFile file ? read(file) : Optional.of((SealedBlock) block);
    if (rows.isEmpty()) {
      return;
    }
    Optional<Receipt> receipt =
        table
            .filter(any -> !ownsFile(block))
            .map(
                into ->
                    new Receipt(
                        block.token().toString(),
                        block.sealedAtMillis(),
                        into.serverClock().getAsLong(),
                        into.instance()));
    try {
      insert.run(rows.get());
      receipt.ifPresent(this::remember);
    } catch (BlockNotWrittenException e) {
      if (e.code() != ServerConnection.INCORRECT_DATA || skipFile(block).isEmpty()) {
        throw e;
      } else if (!skipIfRequested(block)) {
        throw new BlockNotWrittenException(e.getMessage() + howToSkip(block), e.code(), e);
      }
    }
  }

  /**
   * Replaces this job's files with markers. All earlier blocks of the same writers must already be
   * in the table, because a marker covers them too.
   */
  public void end(Collection<PendingBlock> committed) throws IOException {
    Map<Path, Long> lastNumbers = new HashMap<>();

    for (PendingBlock block : committed) {
      if (block instanceof BlockFile file) {
        Entry entry = entry(file);
        lastNumbers.merge(entry.path().getParent(), entry.number(), Math::max);
        if (!ownsFile(file)) {
          keptDirectories.add(entry.path().getParent());
        }
      }
    }
    lastNumbers.keySet().removeAll(keptDirectories);
    keptDirectories.clear();
    for (Map.Entry<Path, Long> last : lastNumbers.entrySet()) {
      new AttemptDirectory(last.getKey()).markCommitted(last.getValue());
    }
  }

  /**
   * Saves the recent receipts. Call it after a restore and at the task's end, so that ordinary
   * checkpoints write no file.
   */
  public synchronized void flush() {
    List<Receipt> all = unsaved.stream().flatMap(List::stream).toList();
    unsaved.forEach(List::clear);
    if (!all.isEmpty()) {
      receipts.ifPresent(store -> store.write(all));
    }
  }

  private synchronized void remember(Receipt receipt) {
    unsaved.getLast().add(receipt);
  }

  private boolean hasReceipt(PendingBlock block, TableIdentity table) {
    return restoredReceipts.getOrDefault(block.token().toString(), List.of()).stream()
        .anyMatch(
            receipt ->
                receipt.table().equals(table.instance()) && table.hasRunSince(receipt.sentAt()));
  }

  /** Returns empty if the file is not needed. */
  private Optional<SealedBlock> read(BlockFile file) throws IOException {
    Path path = new Path(file.path());
    try (InputStream in = path.getFileSystem().open(path)) {
      byte[] frame = new byte[file.compressedBytes()];
      new DataInputStream(in).readFully(frame);
      return Optional.of(file.withFrame(frame));
    } catch (IOException e) {
      // A marker is written before its files are deleted, so looking for the file first and the
      // marker second cannot miss both.
      boolean isMarked = new AttemptDirectory(path.getParent()).isCommitted(entry(file).number());
      if ((isMarked && isForThisTable(file)) || skipIfRequested(file)) {
        return Optional.empty();
      }
      String cause =
          isMarked
              ? "was deleted after its commit to another table or server"
              : "cannot be read: " + e + ". Put the file back if you can";
      IOException unreadable =
          new IOException(
              "%s is not known to be in the table, and its file %s %s%s"
                  .formatted(file.withoutFrame(), path, cause, howToSkip(file)));
      // Suppressed instead of set as the cause, because Flink shows only the root cause.
      unreadable.addSuppressed(e);
      throw unreadable;
    }
  }

  private boolean isForThisTable(BlockFile file) {
    String id = entry(file).table();
    return id.isEmpty()
        || TableIdentity.find(file.shard(), tables)
            .filter(table -> table.id().equals(id))
            .isPresent();
  }

  /**
   * The URL must match too, because a cloned server, or a cluster with its own Keeper, has the same
   * id.
   */
  private boolean ownsFile(PendingBlock block) {
    return block instanceof BlockFile file

        // The table may have been exchanged since this job's writer read its id.
        && (isForThisTable(file)
            || file.sealedAtMillis() > createdAtMillis + MAX_CLOCK_SKEW.toMillis())
        && root.equals(Optional.of(rootOf(file)))
        && tables.stream().anyMatch(table -> table.shard().sharesUrlWith(file.shard()));
  }

  /**
   * Returns whether an operator has created the skip file for this block. A skip file that is older
   * than the block is ignored, so that a leftover one cannot skip newer blocks.
   */
  private boolean skipIfRequested(PendingBlock block) throws IOException {
    Path file = skipFile(block).orElse(null);
    if (file == null
        || !file.getFileSystem().exists(file)
        || file.getFileSystem().getFileStatus(file).getModificationTime()
            < block.sealedAtMillis()) {
      return false;
    }
    LOG.warn("block {} cannot be sent, and is skipped because of {}", block.token(), file);
    if (block instanceof BlockFile skipped) {
      keptDirectories.add(new Path(skipped.path()).getParent());
    }
    return true;
  }

  private String howToSkip(PendingBlock block) throws IOException {
    Path file = skipFile(block).orElse(null);
    if (file == null) {
      return "";
    }
    file.getFileSystem().mkdirs(file.getParent()); // so that the operator can "touch" the file
    return ". If a stop with this savepoint has succeeded, its blocks are all in the table that the job wrote then. To continue without the restored blocks that cannot be sent, create the empty file "
        + file;
  }

  private Optional<Path> skipFile(PendingBlock block) {
    if (restoredCheckpoint.isEmpty() || block.sealedAtMillis() > createdAtMillis) {
      return Optional.empty();
    }
    String name =
        "skip-checkpoint-"
            + restoredCheckpoint.getAsLong()
            + "-"
            + TableIdentity.fingerprint(tables);
    return root.or(
            () -> block instanceof BlockFile file ? Optional.of(rootOf(file)) : Optional.empty())
        .map(directory -> new Path(directory, name));
  }

  private static Entry entry(BlockFile file) {
    return Entry.of(new Path(file.path())).orElseThrow();
  }

  private static Path rootOf(BlockFile file) {
    return new Path(file.path()).getParent().getParent();
  }
}
