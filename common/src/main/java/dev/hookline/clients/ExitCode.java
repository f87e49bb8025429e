package dev.hookline.clients;

/** The exit codes of all commands. */
public final class ExitCode {

  /** The command did its work, and every check passed. */
  public static final int OK = 0;

  /** The command did its work, and a check failed. */
  public static final int CHECK_FAILED = 1;

  /** The command could not do its work, so the result is unknown. */
  public static final int ERROR = 2;

  private ExitCode() {}
}
