package dev.hookline.contract;

import java.io.IOException;

/** Thrown if a body is not a well-formed JSON object. The message is returned to the sender. */
public final class MalformedBodyException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception. The message must not quote the body. */
  public MalformedBodyException(String message) {
    super(message);
  }
}
