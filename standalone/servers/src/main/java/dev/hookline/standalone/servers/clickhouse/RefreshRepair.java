package dev.hookline.standalone.servers.clickhouse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Repairs what the refresh of a view leaves on a full disk.
 *
 * <p>Each refresh creates a new inner table. Without space the engine (26.7) leaves that table's
 * files empty and reports no error, and then it cannot start. The table is defined again from its
 * view, and the next refresh fills it.
 */
final class RefreshRepair {
  private static final String INNER = "%2Einner_id%2E";
  private static final Pattern VIEW =
      Pattern.compile(
          "(?s)ATTACH MATERIALIZED VIEW _ UUID '([^']+)'.*?\nREFRESH .*?(\n\\(\n.*?)\n(DEFINER|SQL SECURITY|AS) ");

  private RefreshRepair() {}

  /** Repairs a data directory. Changes only files that are empty. */
  static void run(Path data) throws IOException {
    Path store = data.resolve("store");
    if (!Files.isDirectory(store)) {
      return;
    }
    // store/<prefix>/<database or table>/<file>
    try (Stream<Path> empty =
        Files.find(store, 3, (file, stat) -> stat.isRegularFile() && stat.size() == 0)) {
      for (Path file : empty.toList()) {
        String name = file.getFileName().toString();
        if (name.equals("format_version.txt")) {
          Files.writeString(file, "1");
        } else if (name.startsWith("%2Etmp" + INNER)) {
          Files.delete(file);
        } else if (name.startsWith(INNER)) {
          defineFromView(file);
        }
      }
    }
  }

  private static void defineFromView(Path table) throws IOException {
    try (Stream<Path> definitions = Files.list(table.getParent())) {
      for (Path definition : definitions.filter(Files::isRegularFile).toList()) {
        Matcher view = VIEW.matcher(Files.readString(definition));
        if (view.lookingAt()
            && table.endsWith(INNER + view.group(1).replace("-", "%2D") + ".sql")) {
          Files.writeString(
              table, "ATTACH TABLE _ UUID '" + UUID.randomUUID() + "'" + view.group(2) + "\n");
          System.err.println("Recreated the table of the view in " + definition.getFileName());
        }
      }
    }
  }
}
