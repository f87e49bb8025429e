package dev.hookline.standalone.servers;

/**
 * Thrown if a required program is missing or the platform is not supported. The message is a single
 * line that says what to do.
 */
public final class MissingPrerequisiteException extends StandaloneException {
  private static final long serialVersionUID = 1L;

  public MissingPrerequisiteException(String message) {
    super(message);
  }
}
