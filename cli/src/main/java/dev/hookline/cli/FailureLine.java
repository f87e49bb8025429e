package dev.hookline.cli;

import java.util.Locale;

/** Formats an exception as one line. */
public final class FailureLine {

  private static final int MAX_LENGTH = 1_000;

  private FailureLine() {}

  /**
   * Returns the exception's message as a single line of at most 1,000 characters. If there is no
   * message, returns the exception's class name in lower case.
   */
  public static String of(Throwable failure) {
    String message = failure.getMessage();
    if (message == null || message.isBlank()) {
      // fall back to the exception's type
      return failure.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
    String line = message.strip().replaceAll("\\s*\\R\\s*", " ");
    return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH - 1) + "…" : line;
  }
}
