package dev.hookline.standalone.servers;

/** A component did not start, stop or respond. The message names the component and its log. */
public class StandaloneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StandaloneException(String message) {
    super(message);
  }

  public StandaloneException(String message, Throwable cause) {
    super(message, cause);
  }
}
