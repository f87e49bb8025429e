package dev.hookline.reports.panel;

/** A parameter is invalid. The message starts with its name and says how to fix it. */
public final class ParameterException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public ParameterException(String message) {
    super(message);
  }
}
