package dev.hookline.jobs.source;

/**
 * Thrown if the topic does not match the job's state or settings, or cannot be checked on startup.
 * The job fails on every restart until the cause is fixed, because it could otherwise skip records
 * silently.
 */
public class TopicValidationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message what is wrong, and what to do
   */
  public TopicValidationException(String message) {
    super(message);
  }
}
