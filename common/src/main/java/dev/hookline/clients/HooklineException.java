package dev.hookline.clients;

import org.jspecify.annotations.Nullable;

/** An expected failure. Its message is one line that tells a user what is wrong and what to do. */
public class HooklineException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  protected HooklineException(int exitCode, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
  }

  /** Creates the exception for a check that ran and found a problem. The command exits with 1. */
  public static HooklineException checkFailed(String message) {
    return new HooklineException(ExitCode.CHECK_FAILED, message, null);
  }

  /** Creates the exception for a command that could not do its work. The command exits with 2. */
  public static HooklineException error(String message) {
    return new HooklineException(ExitCode.ERROR, message, null);
  }

  /** Like {@link #error(String)}, with a cause that {@code --verbose} prints. */
  public static HooklineException error(String message, Throwable cause) {
    return new HooklineException(ExitCode.ERROR, message, cause);
  }

  /** Returns {@link ExitCode#CHECK_FAILED} or {@link ExitCode#ERROR}. */
  public int exitCode() {
    return exitCode;
  }
}
