package dev.hookline.standalone.servers.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The end of a log file, for error messages. */
final class LogExcerpt {
  private static final int MAX_BYTES = 16 * 1024;
  private static final int MAX_LINES = 30;

  private LogExcerpt() {}

  /**
   * The last 30 lines or 16 KiB. If the file cannot be read, a text that says so.
   *
   * @param from where to start; what comes before is from an earlier process
   */
  static String of(Path log, long from) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      boolean rotated = from > file.length();
      long start = Math.max(rotated ? 0 : from, file.length() - MAX_BYTES);
      byte[] bytes = new byte[(int) (file.length() - start)];
      file.seek(start);
      file.readFully(bytes);
      List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
    } catch (IOException e) {
      return "(the log cannot be read: " + e.getMessage() + ")";
    }
  }

  /**
   * Returns the last line that {@code cannot start: } marks, from that mark on, or else the last
   * line outside a stack trace. The job marks its error, because Flink logs its shutdown after it.
   */
  static Optional<String> explanation(String excerpt) {
    Matcher marked = Pattern.compile("cannot start: .*").matcher(excerpt);
    return marked
        .results()
        .map(MatchResult::group)
        .reduce((earlier, later) -> later)
        .or(
            () ->
                excerpt
                    .lines()
                    .map(String::strip)
                    .filter(
                        line ->
                            !line.isEmpty() && !line.startsWith("at ") && !line.startsWith("..."))
                    .reduce((earlier, later) -> later));
  }
}
