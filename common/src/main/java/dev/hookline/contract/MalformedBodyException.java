package dev.hookline.contract;

import java.io.IOException;

/**
 * Thrown if a request body is invalid, usually because it is not a well-formed JSON object. The
 * gateway returns the message to the sender, and the job stores it with the rejected event.
 */
public final class MalformedBodyException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception. In code that the job runs, the message must not quote the body. */
  public MalformedBodyException(String message) {
    super(message);
  }
}
