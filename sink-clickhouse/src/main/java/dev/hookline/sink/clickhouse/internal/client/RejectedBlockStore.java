package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystem.WriteMode;
import org.apache.flink.core.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the blocks of one table that the server rejects. {@code <token>.rowbinary.lz4} contains the
 * bytes as they were sent, and {@code <token>.txt} a description.
 *
 * <p>An operator can create a file named {@code skip} to let the sink continue without such blocks,
 * which are then saved in the {@code skipped} directory. The file applies to every rejected block
 * until it expires. It cannot name a particular block, because an at-least-once sink seals new
 * blocks with new tokens after each restart.
 */
public final class RejectedBlockStore {
  /**
   * The maximum number of saved blocks. There are usually few, because the first one fails the job.
   */
  static final int MAX_BLOCKS = 100;

  static final int MAX_SKIPPED_BLOCKS = 1000;

  /**
   * The {@code skip} file expires, so that a forgotten one does not skip blocks in a later outage.
   */
  static final Duration MAX_SKIP_FILE_AGE = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(RejectedBlockStore.class);
  private static final Duration LISTING_INTERVAL = Duration.ofSeconds(30);
  private static final String ROWS = ".rowbinary.lz4";
  private static final String DESCRIPTION = ".txt";

  private final String directory;
  private final TargetTable target;

  /**
   * Saves blocks in a subdirectory that has the name of the table.
   *
   * @param directory path or URI of a file system that Flink supports; empty to save none
   */
  public RejectedBlockStore(String directory, TargetTable target) {
    this.directory = directory;
    this.target = target;
  }

  /** Tells an operator how to skip a block; part of an error message. */
  String howToSkip() {
    return directory.isEmpty()
        ? "to save or skip such blocks, set rejectedBlocksDirectory()"
        : "to set such blocks aside and continue, touch the file " + skipFile();
  }

  /**
   * Saves a block for inspection. An I/O error is logged and returned, not thrown, so that it does
   * not hide the rejection.
   *
   * @return where the block is, or why it was not saved; part of an error message
   */
  String save(SealedBlock block, Failed failure) {
    if (directory.isEmpty()) {
      return "the block was not saved";
    }
    try {
      return "the block was saved as " + write(root(), MAX_BLOCKS, block, failure);
    } catch (IOException | RuntimeException e) {
      LOG.error("{} was rejected by {} and could not be saved", block, target, e);
      return "the block could not be saved: " + e.getMessage();
    }
  }

  /**
   * Saves a block in the {@code skipped} directory if an operator has created the {@code skip}
   * file.
   *
   * @return whether the block is saved, so that the sink may continue without it
   */
  boolean skipIfRequested(SealedBlock block, Failed failure) {
    if (directory.isEmpty()) {
      return false;
    }
    try {
      FileSystem fileSystem = root().getFileSystem();
      // A restore sends a skipped block again, possibly after the skip file has expired.
      if (fileSystem.exists(new Path(skipped(), block.token() + DESCRIPTION))) {
        return true;
      }
      fileSystem.mkdirs(root()); // so that the operator can "touch" the skip file
      if (!fileSystem.exists(skipFile())
          || fileSystem.getFileStatus(skipFile()).getModificationTime()
              < System.currentTimeMillis() - MAX_SKIP_FILE_AGE.toMillis()) {
        return false;
      }
      Path saved = write(skipped(), MAX_SKIPPED_BLOCKS, block, failure);
      LOG.error("{} is skipped: {} lacks its rows, which are in {}", block, target, saved);
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.error("{} of {} could not be skipped", block, target, e);
      return false;
    }
  }

  /**
   * Returns a supplier of the number of skipped blocks whose files still exist, or -1 if they
   * cannot be listed. A remote file system is listed in the background, at most every 30 s.
   */
  public LongSupplier skippedBlocks() {
    return directory.contains("://") && !directory.startsWith("file:")
        ? new BackgroundCount(this::countSkipped, LISTING_INTERVAL)
        : this::countSkipped;
  }

  private long countSkipped() {
    try {
      return directory.isEmpty() ? 0 : count(skipped());
    } catch (IOException e) {
      LOG.debug("the skipped blocks of {} cannot be listed", target, e);
      return -1;
    }
  }

  private Path root() {
    return new Path(directory, target.toString());
  }

  private Path skipFile() {
    return new Path(root(), "skip");
  }

  private Path skipped() {
    return new Path(root(), "skipped");
  }

  private static long count(Path folder) throws IOException {
    FileSystem fileSystem = folder.getFileSystem();
    if (!fileSystem.exists(folder)) {
      return 0;
    }
    FileStatus[] existing = fileSystem.listStatus(folder);
    if (existing == null) {
      throw new IOException(folder + " cannot be listed");
    }
    return Arrays.stream(existing).filter(file -> file.getPath().getName().endsWith(ROWS)).count();
  }

  /**
   * Saves a block. The description is written last, so its presence proves that the rows are
   * complete.
   */
  private Path write(Path folder, int maxBlocks, SealedBlock block, Failed failure)
      throws IOException {
    Path rows = new Path(folder, block.token() + ROWS);
    if (!folder.getFileSystem().exists(rows) && count(folder) >= maxBlocks) {
      throw new IOException("%s has %d blocks already: delete some".formatted(folder, maxBlocks));
    }
    write(rows, block.frame());
    write(
        new Path(folder, block.token() + DESCRIPTION),
        description(block, failure).getBytes(StandardCharsets.UTF_8));
    return rows;
  }

  private static void write(Path path, byte[] bytes) throws IOException {
    try (FSDataOutputStream out = path.getFileSystem().create(path, WriteMode.OVERWRITE)) {
      out.write(bytes);
      out.sync();
    }
  }

  private String description(SealedBlock block, Failed failure) {
    String file = block.token() + ROWS;
    String insert =
        "INSERT INTO " + target.quotedWithColumns() + " FORMAT RowBinaryWithNamesAndTypes";
    return """
        block: %s
        table: %s
        rows: %d
        bytes before compression: %d
        sealed at: %s
        rejected with: %s, code %d
        %s

        To read it:
        lz4 -dc %s \
        | clickhouse local --input-format RowBinaryWithNamesAndTypes --query 'SELECT * FROM table'

        To insert it, if it was skipped:
        curl --fail-with-body -u "$CLICKHOUSE_USER:$CLICKHOUSE_PASSWORD" -H 'Content-Encoding: lz4' \
        --data-binary @%s "$CLICKHOUSE_URL/?async_insert=0&insert_deduplicate=0&insert_allow_materialized_columns=1&%s=1&query=%s"
        """
        .formatted(
            block.token(),
            target,
            block.rows(),
            block.rawBytes(),
            Instant.ofEpochMilli(block.sealedAtMillis()),
            failure.kind(),
            failure.code(),
            failure.cause().getMessage(),
            file,
            file,
            ReservedSettings.JSON_AS_TEXT,
            URLEncoder.encode(insert, StandardCharsets.UTF_8));
  }
}
