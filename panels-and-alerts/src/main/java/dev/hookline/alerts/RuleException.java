package dev.hookline.alerts;

import java.nio.file.Path;

/** Thrown if an alert rule is invalid or cannot run. The message starts with the file and line. */
public final class RuleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  RuleException(Path file, int line, String problem) {
    super(file.getFileName() + ":" + line + ": " + problem);
  }
}
