package dev.hookline.jobs.source;

/**
 * Thrown if the topic lacks records that the job's state refers to. The status and the supervisor
 * know this failure by the name of the class, and ask for a recovery.
 */
final class RecordsLostException extends TopicValidationException {

  private static final long serialVersionUID = 1L;

  RecordsLostException(String message) {
    super(message);
  }
}
