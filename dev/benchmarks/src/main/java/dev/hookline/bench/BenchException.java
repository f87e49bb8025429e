package dev.hookline.bench;

/** There is no valid measurement, for example because a variant failed or lost rows. */
public final class BenchException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message for the user. */
  public BenchException(String message) {
    super(message);
  }
}
