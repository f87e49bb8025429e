package dev.hookline.standalone.servers;

/**
 * Thrown if a component cannot be set up, or fails to start, stop or respond. The message is
 * written for the user.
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
