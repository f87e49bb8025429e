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
 * Saves blocks whose data the server rejects, for inspection. {@code <token>.rowbinary.lz4} has the
 * bytes as sent, and {@code <token>.txt} a description.
 */
public final class RejectedBlockStore {
  /** Per table. The first rejected block fails the job, so there are usually few. */
  static final int MAX_BLOCKS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(RejectedBlockStore.class);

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
      return "to save such blocks for inspection, set rejectedBlocksDirectory()";
    }
    Path tableDirectory = new Path(directory, target.toString());
    Path file = new Path(tableDirectory, block.token() + ".rowbinary.lz4");
    try {
      FileSystem files = tableDirectory.getFileSystem();
      files.mkdirs(tableDirectory);
      FileStatus[] existing = files.listStatus(tableDirectory);
      if (existing != null && existing.length >= 2 * MAX_BLOCKS && !files.exists(file)) {
        return "the block was not saved, because %s has %d blocks already: delete some"
            .formatted(tableDirectory, MAX_BLOCKS);
      }
      write(files, file, block.frame());
      write(
          files,
          new Path(tableDirectory, block.token() + ".txt"),
          description(block, target, failure).getBytes(StandardCharsets.UTF_8));
      LOG.error("{} was rejected by {} and saved as {}", block, target, file);
      return "the block was saved as " + file;
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "{} was rejected by {} and could not be saved in {}", block, target, tableDirectory, e);
      return "the block could not be saved in %s: %s".formatted(tableDirectory, e);
    }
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
            block.token());
  }
}
