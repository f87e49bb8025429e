package dev.hookline.standalone.servers;

/** This machine lacks a program or a platform. The message is one line and says what to do. */
public final class MissingPrerequisiteException extends StandaloneException {
  private static final long serialVersionUID = 1L;

  public MissingPrerequisiteException(String message) {
    super(message);
  }
}
