package dev.hookline.sink.clickhouse;

import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.util.FileUtils;

/** Kills the server, and removes from its disk what a power cut can lose. */
final class PowerCut {
  private final List<Path> lost = new ArrayList<>();
  private final List<Path> old = new ArrayList<>();

  /** The table and its views lose their deduplication logs. */
  PowerCut losingTokens(ExactTable table) {
    lost.addAll(
        table.paths(
            "SELECT data_paths[1] || 'deduplication_logs' FROM system.tables WHERE database = '$db'"
                + " AND engine LIKE '%MergeTree' AND (name = '$name' OR name LIKE '$name\\\\_%')"));
    return this;
  }

  /**
   * A table loses its rows.
   *
   * @param suffix empty for the sink's table, or such as {@code _totals} for a view's
   */
  PowerCut losingParts(ExactTable table, String suffix) {
    lost.addAll(parts(table, suffix));
    return this;
  }

  /** The table's current parts will seem to have been written long ago. */
  PowerCut withOldParts(ExactTable table) {
    old.addAll(parts(table, ""));
    return this;
  }

  /** Kills the server, changes its files, and starts it again. */
  void apply(EmbeddedClickHouse engine) throws IOException {
    engine.kill();
    try {
      for (Path directory : lost) {
        FileUtils.deleteDirectory(directory.toFile());
      }
      for (Path part : old) {
        Files.setLastModifiedTime(part, FileTime.fromMillis(86_400_000));
      }
    } finally {
      engine.restart();
    }
  }

  private static List<Path> parts(ExactTable table, String suffix) {
    return table.paths(
        "SELECT path FROM system.parts WHERE database = '$db' AND table = '$name" + suffix + "'");
  }
}
