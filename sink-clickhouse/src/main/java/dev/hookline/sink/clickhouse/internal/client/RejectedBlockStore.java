package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystem.WriteMode;
import org.apache.flink.core.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves blocks that the server rejects. {@code <token>.rowbinary.lz4} has the bytes as sent, and
 * {@code <token>.txt} a description.
 *
 * <p>An operator creates the file {@code skip} to let the sink continue without the next such
 * block. It cannot name the block, because an at-least-once sink seals new blocks after each
 * restart. The sink renames it to {@code <token>.skipped}. So it applies to one block, also after a
 * restore.
 */
public final class RejectedBlockStore {
  /** Per table. The first rejected block fails the job, so there are usually few. */
  static final int MAX_BLOCKS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(RejectedBlockStore.class);

  private static final String SKIP = "skip";

  private final String directory;

  /**
   * Saves blocks in a subdirectory for each table.
   *
   * @param directory path or URI of a file system that Flink supports; empty to save none
   */
  public RejectedBlockStore(String directory) {
    this.directory = directory;
  }

  /**
   * Saves a block. An I/O error is logged and returned, not thrown, so that it does not hide the
   * rejection.
   *
   * @return where the block is, or why it was not saved; part of an error message
   */
  String save(SealedBlock block, TargetTable target, Failed failure) {
    if (directory.isEmpty()) {
      return "to save or skip such blocks, set rejectedBlocksDirectory()";
    }
    Path tableDirectory = new Path(directory, target.toString());
    Path file = rowsFile(tableDirectory, block);
    String howToSkip =
        "to continue without its rows, create the file " + new Path(tableDirectory, SKIP);
    try {
      FileSystem files = tableDirectory.getFileSystem();
      files.mkdirs(tableDirectory);
      FileStatus[] existing = files.listStatus(tableDirectory);
      if (existing != null && existing.length >= 2 * MAX_BLOCKS && !files.exists(file)) {
        return "the block was not saved, because %s has %d blocks already; %s"
            .formatted(tableDirectory, MAX_BLOCKS, howToSkip);
      }
      write(tableDirectory, block, target, failure);
      LOG.error("{} was rejected by {} and saved as {}", block, target, file);
      return "the block was saved as " + file + "; " + howToSkip;
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "{} was rejected by {} and could not be saved in {}", block, target, tableDirectory, e);
      return "the block could not be saved in %s: %s".formatted(tableDirectory, e);
    }
  }

  /**
   * Saves a block if an operator has asked to skip it.
   *
   * @return whether the block is saved and the sink may continue without it
   */
  boolean skipIfRequested(SealedBlock block, TargetTable target, Failed failure) {
    if (directory.isEmpty()) {
      return false;
    }
    Path tableDirectory = new Path(directory, target.toString());
    Path request = new Path(tableDirectory, SKIP);
    Path skipped = new Path(tableDirectory, block.token() + ".skipped");
    try {
      FileSystem files = tableDirectory.getFileSystem();
      if (files.exists(skipped)) {
        return true;
      }
      if (!files.exists(request)) {
        return false;
      }
      write(tableDirectory, block, target, failure);
      if (!files.rename(request, skipped)) {
        return false; // another subtask was first
      }
      LOG.error(
          "{} is skipped: {} lacks its rows, which are in {}",
          block,
          target,
          rowsFile(tableDirectory, block));
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.error("{} of {} could not be skipped", block, target, e);
      return false;
    }
  }

  private static Path rowsFile(Path tableDirectory, SealedBlock block) {
    return new Path(tableDirectory, block.token() + ".rowbinary.lz4");
  }

  private static void write(
      Path tableDirectory, SealedBlock block, TargetTable target, Failed failure)
      throws IOException {
    FileSystem files = tableDirectory.getFileSystem();
    write(files, rowsFile(tableDirectory, block), block.frame());
    write(
        files,
        new Path(tableDirectory, block.token() + ".txt"),
        description(block, target, failure).getBytes(StandardCharsets.UTF_8));
  }

  private static void write(FileSystem files, Path path, byte[] bytes) throws IOException {
    try (FSDataOutputStream out = files.create(path, WriteMode.OVERWRITE)) {
      out.write(bytes);
    }
  }

  private static String description(SealedBlock block, TargetTable target, Failed failure) {
    return """
        block: %s
        table: %s
        rows: %d
        bytes before compression: %d
        sealed at: %s
        SHA-256 of the file: %s
        rejected with: %s, code %d
        %s

        To read it: lz4 -dc %s.rowbinary.lz4 \
        | clickhouse local --input-format RowBinaryWithNamesAndTypes --query 'SELECT * FROM table'
        To insert it: lz4 -dc %s.rowbinary.lz4 \
        | clickhouse client --query 'INSERT INTO %s FORMAT RowBinaryWithNamesAndTypes'
        """
        .formatted(
            block.token(),
            target,
            block.rows(),
            block.rawBytes(),
            Instant.ofEpochMilli(block.sealedAtMillis()),
            HexFormat.of().formatHex(block.contentHash()),
            failure.kind(),
            failure.code(),
            failure.cause().getMessage(),
            block.token(),
            block.token(),
            target.quoted());
  }
}
