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
 * Saves blocks that the server refuses as data, for inspection: {@code <token>.rowbinary.lz4} with
 * the bytes as sent, and {@code <token>.txt} with a description.
 */
public final class RefusedBlocks {
  /** Blocks of one table. The job fails at the first, so there are few. */
  static final int MAX_BLOCKS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(RefusedBlocks.class);

  private final String folder;

  /**
   * Saves blocks in a subfolder for each table.
   *
   * @param folder path or URI of a file system that Flink supports; empty to save none
   */
  public RefusedBlocks(String folder) {
    this.folder = folder;
  }

  /**
   * Saves a block. A failure to do so is logged and returned, not thrown, because the refusal
   * itself is the error to report.
   *
   * @return where the block is, or why it was not saved; part of an error message
   */
  String save(SealedBlock block, TargetTable target, Failed why) {
    if (folder.isEmpty()) {
      return "to save such blocks for inspection, set refusedBlocksFolder()";
    }
    Path tableFolder = new Path(folder, target.toString());
    Path file = new Path(tableFolder, block.token() + ".rowbinary.lz4");
    try {
      FileSystem files = tableFolder.getFileSystem();
      files.mkdirs(tableFolder);
      FileStatus[] existing = files.listStatus(tableFolder);
      if (existing != null && existing.length >= 2 * MAX_BLOCKS && !files.exists(file)) {
        return "the block was not saved, because %s has %d blocks already: delete some"
            .formatted(tableFolder, MAX_BLOCKS);
      }
      write(files, file, block.frame());
      write(
          files,
          new Path(tableFolder, block.token() + ".txt"),
          description(block, target, why).getBytes(StandardCharsets.UTF_8));
      LOG.error("{} was refused by {} and saved as {}", block, target, file);
      return "the block was saved as " + file;
    } catch (IOException | RuntimeException e) {
      LOG.error("{} was refused by {} and could not be saved in {}", block, target, tableFolder, e);
      return "the block could not be saved in %s: %s".formatted(tableFolder, e);
    }
  }

  private static void write(FileSystem files, Path path, byte[] bytes) throws IOException {
    try (FSDataOutputStream out = files.create(path, WriteMode.OVERWRITE)) {
      out.write(bytes);
    }
  }

  private static String description(SealedBlock block, TargetTable target, Failed why) {
    return """
        block: %s
        table: %s
        rows: %d
        bytes before compression: %d
        sealed at: %s
        SHA-256 of the file: %s
        refused with: %s, code %d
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
            why.kind(),
            why.code(),
            why.cause().getMessage(),
            block.token());
  }
}
