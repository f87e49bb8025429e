package dev.hookline.server;

/** Thrown if a server cannot start, although its settings are valid. The message is one line. */
public final class StartException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message ends with that of the root cause. */
  public StartException(String problem, Exception cause) {
    super(problem + " (" + rootMessage(cause) + ")", cause);
  }

  private static String rootMessage(Throwable error) {
    return error.getCause() == null
        ? String.valueOf(error.getMessage()).replaceAll("\\s*\\R\\s*", " ")
        : rootMessage(error.getCause());
  }
}
