package dev.hookline.sink.clickhouse.internal.files;

import dev.hookline.sink.clickhouse.internal.block.BlockFile;
import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.files.AttemptDirectory.Entry;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.core.fs.Path;

/** Reads block files for the committer, and removes them after their commit. Thread-safe. */
public final class BlockFileReader {

  private final Optional<Path> root;

  /**
   * Creates a reader.
   *
   * @param root the block directory of the sink's table. Files elsewhere are read but never
   *     deleted, because the job that wrote them may still be running.
   */
  public BlockFileReader(Optional<Path> root) {
    this.root = root;
  }

  /**
   * Returns a block with its rows, or empty if a marker proves that the block is committed.
   *
   * @throws IOException if the file of an uncommitted block is missing or damaged
   */
  public Optional<SealedBlock> read(PendingBlock block) throws IOException {
    if (!(block instanceof BlockFile file)) {
      return Optional.of((SealedBlock) block);
    }
    Path path = new Path(file.path());
    try (InputStream in = path.getFileSystem().open(path)) {
      byte[] frame = new byte[file.compressedBytes()];
      new DataInputStream(in).readFully(frame);
      return Optional.of(file.withFrame(frame));
    } catch (IOException e) {
      // A marker is written before its files are deleted, so looking for the file first and the
      // marker second cannot miss both.
      AttemptDirectory directory = new AttemptDirectory(path.getParent());
      if (directory.isCommitted(number(path))) {
        return Optional.empty();
      }
      IOException unreadable =
          new IOException(
              ("%s is not known to be in the table, and its file %s cannot be read: %s. Put the file"
                      + " back, or restore an earlier checkpoint. To continue without these rows,"
                      + " create the empty file %s")
                  .formatted(file.withoutFrame(), path, e, directory.marker(number(path))));
      // Suppressed instead of set as the cause, because Flink shows only the root cause.
      unreadable.addSuppressed(e);
      throw unreadable;
    }
  }

  /**
   * Replaces the files of committed blocks with markers. All earlier blocks of the same writers
   * must already be in the table, because a marker covers them too.
   */
  public void remove(List<PendingBlock> committed) throws IOException {
    Map<Path, Long> lastNumbers = new HashMap<>();
    for (PendingBlock block : committed) {
      if (block instanceof BlockFile file) {
        Path path = new Path(file.path());
        lastNumbers.merge(path.getParent(), number(path), Math::max);
      }
    }
    for (Map.Entry<Path, Long> last : lastNumbers.entrySet()) {
      if (root.equals(Optional.of(last.getKey().getParent()))) {
        new AttemptDirectory(last.getKey()).markCommitted(last.getValue());
      }
    }
  }

  private static long number(Path file) {
    return Entry.of(file).orElseThrow().number();
  }
}
