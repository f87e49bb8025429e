package dev.hookline.console.panel;

/** A parameter is wrong. The message starts with its name and ends with the way out. */
public final class ParameterException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public ParameterException(String message) {
    super(message);
  }
}
