package dev.hookline.standalone.servers.clickhouse;

import dev.hookline.standalone.servers.FileTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Deletes the data of all derived tables after the embedded ClickHouse has failed to start. Their
 * files are a likely cause, because each refresh writes a new table, which a full disk or a power
 * cut can leave corrupt. Deleting them is safe, because the rows can be recomputed.
 */
final class DerivedTableCleanup {
  private DerivedTableCleanup() {}

  /**
   * Deletes the inner tables of the database's materialized views, and any empty metadata files.
   * The views themselves are kept, so {@code hookline status} reports their failed refreshes until
   * the next migration creates them again.
   *
   * @param data the directory of a stopped engine
   * @return whether anything was deleted
   */
  static boolean discard(Path data, String database) {
    File metadata = data.resolve("metadata").resolve(database).toFile();
    File databaseFile = new File(metadata + ".sql");
    boolean deleted = databaseFile.length() == 0 && databaseFile.delete();
    try {
      for (File definition : Objects.requireNonNullElse(metadata.listFiles(), new File[0])) {
        // The names of inner and temporary tables start with an escaped dot.
        if (definition.getName().startsWith("%2E") || definition.length() == 0) {
          Path link =
              data.resolve("data/" + database).resolve(definition.getName().replace(".sql", ""));
          if (Files.exists(link)) {
            FileTree.delete(link.toRealPath());
          }
          deleted |= definition.delete();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the rows of " + database, e);
    }
    return deleted;
  }
}
