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

/** Reads the end of a log file for use in error messages. */
final class LogExcerpt {
  private static final int MAX_BYTES = 16 * 1024;
  private static final int MAX_LINES = 30;

  private LogExcerpt() {}

  /**
   * Returns the last 30 lines of a log, but at most 16 KiB. If the file cannot be read, it returns
   * a note saying so.
   *
   * @param from the byte offset at which to start, to skip the output of earlier runs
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
   * Returns the line of a log excerpt that best explains a failure. It prefers the last message
   * that begins with {@code cannot start: }, which is how the job marks its error among Flink's
   * shutdown messages. Without one, it returns the last line that is not a stack frame.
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
