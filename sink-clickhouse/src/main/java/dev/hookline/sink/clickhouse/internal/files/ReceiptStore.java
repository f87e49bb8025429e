package dev.hookline.sink.clickhouse.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.flink.core.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores receipts, each of which says that a table has acknowledged a block. A file has one receipt
 * on each line, and is named after the latest and the earliest time at which one of its blocks was
 * sealed.
 *
 * <p>A block without a receipt is verified instead, so I/O errors are only logged. Not thread-safe.
 */
final class ReceiptStore {
  private static final Logger LOG = LoggerFactory.getLogger(ReceiptStore.class);
  private static final Pattern FILE = Pattern.compile("(\\d{1,18})_(\\d{1,18})_\\w+\\.receipts");
  private static final Pattern LINE =
      Pattern.compile("(\\S{36}) (\\d{1,18}) (\\d{1,18}) (\\w{16})");

  /**
   * A receipt.
   *
   * @param sentAt before the insert, in epoch millis on the server's clock
   * @param table see {@link TableIdentity#instance()}
   */
  record Receipt(String token, long sealedAt, long sentAt, String table) {}

  private final RecordDirectory directory;

  /** Listed once, because only earlier attempts can have committed a restored block. */
  private List<Path> files;

  ReceiptStore(Path root) {
    this.directory = new RecordDirectory(root);
  }

  /** Writes at least one receipt. Repeated restores replace the same file. */
  void write(List<Receipt> receipts) {
    LongSummaryStatistics sealed =
        receipts.stream().mapToLong(Receipt::sealedAt).summaryStatistics();
    String blocks =
        receipts.stream()
            .map(receipt -> receipt.token() + receipt.table())
            .sorted()
            .collect(Collectors.joining());
    Path file =
        directory.resolve(
            sealed.getMax(), sealed.getMin() + "_" + TableIdentity.hash(blocks) + ".receipts");
    StringBuilder lines = new StringBuilder();
    for (Receipt receipt : receipts) {
      lines.append(
          "%s %s %s %s\n"
              .formatted(receipt.token(), receipt.sealedAt(), receipt.sentAt(), receipt.table()));
    }
    try {
      AttemptDirectory.create(file, lines.toString().getBytes(UTF_8));
    } catch (IOException e) {
      LOG.warn("{} cannot be written, so a restore will verify its blocks", file, e);
    }
  }

  /** Returns the receipts of these blocks, from any table. */
  List<Receipt> find(Collection<PendingBlock> blocks) {
    LongSummaryStatistics sealed =
        blocks.stream().mapToLong(PendingBlock::sealedAtMillis).summaryStatistics();
    Set<String> tokens =
        blocks.stream().map(block -> block.token().toString()).collect(Collectors.toSet());
    List<Receipt> found = new ArrayList<>();
    try {
      if (files == null) {
        files = directory.list();
      }
      for (Path file : files) {
        Matcher name = FILE.matcher(file.getName());
        if (name.matches()
            && Long.parseLong(name.group(1)) >= sealed.getMin()
            && Long.parseLong(name.group(2)) <= sealed.getMax()) {
          read(file).filter(receipt -> tokens.contains(receipt.token())).forEach(found::add);
        }
      }
    } catch (IOException e) {
      LOG.warn(
          "the receipts in {} cannot be read, so the blocks are verified", directory.root(), e);
    }
    return found;
  }

  /** Ignores a line that a kill has cut off. */
  private static Stream<Receipt> read(Path file) throws IOException {
    try (InputStream in = file.getFileSystem().open(file)) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .map(LINE::matcher)
          .filter(Matcher::matches)
          .map(
              line ->
                  new Receipt(
                      line.group(1),
                      Long.parseLong(line.group(2)),
                      Long.parseLong(line.group(3)),
                      line.group(4)));
    }
  }
}
