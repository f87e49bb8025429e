package dev.hookline.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Formats an exception as one line. If a component fails to start, the message includes the tail of
 * its log. The line keeps the log's path and its "cannot start" line, or else its last message.
 */
public final class FailureLine {

  private static final String LOG = "log: ";
  private static final int MAX_LENGTH = 600;

  /** Marks the job's startup error. Flink logs its shutdown after it. */
  private static final String STARTUP_ERROR = "cannot start: ";

  private FailureLine() {}

  /** Returns one line that is not blank. */
  public static String of(Throwable failure) {
    String message = failure.getMessage();
    if (message == null || message.isBlank()) {
      // fall back to the exception's type
      return failure.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
    List<String> lines = message.strip().lines().map(String::strip).toList();
    Optional<String> log = lines.stream().filter(line -> line.startsWith(LOG)).findFirst();
    String headline = lines.get(0);
    if (log.isEmpty()) {
      return truncate(String.join(" ", lines));
    }
    String cause = headline;
    boolean hasStartupError = false;
    for (String line : lines.subList(lines.indexOf(log.get()) + 1, lines.size())) {
      int at = line.indexOf(STARTUP_ERROR);
      if (at >= 0) {
        hasStartupError = true;
        cause = line.substring(at);
      } else if (!hasStartupError && isMessageLine(line)) {
        cause = line;
      }
    }
    return truncate(cause.equals(headline) ? headline : headline + ": " + cause)
        + " ("
        + log.get()
        + ")";
  }

  private static boolean isMessageLine(String line) {
    return !line.isEmpty() && !line.startsWith("at ") && !line.startsWith("...");
  }

  private static String truncate(String line) {
    return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH - 1) + "…" : line;
  }
}
