package dev.hookline.standalone.servers;

/**
 * Thrown if a component fails to start, stop or respond. The message names the component and its
 * log file.
 */
public class StandaloneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StandaloneException(String message) {
    super(message);
  }

  public StandaloneException(String message, Throwable cause) {
    super(message, cause);
  }
}
