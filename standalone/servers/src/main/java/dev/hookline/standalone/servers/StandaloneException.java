package dev.hookline.standalone.servers;

/** A part did not start, stop or answer. The message names the part and its log. */
public class StandaloneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StandaloneException(String message) {
    super(message);
  }

  public StandaloneException(String message, Throwable cause) {
    super(message, cause);
  }
}
