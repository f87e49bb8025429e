package dev.hookline.contract;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Error codes for job failures that are caused by records missing from Kafka, and that require
 * {@code hookline recover}. Flink reports a failure only as text, so the job puts the code into the
 * message, and other processes search for it there.
 */
public enum RecordLoss {
  /** Kafka has deleted records before the job read them. */
  UNREAD_RECORDS_DELETED,
  /** The topic lacks records that the job has read, because it was truncated or recreated. */
  READ_RECORDS_LOST;

  /**
   * Returns the message with this error code in front, where truncating the message cannot remove
   * it.
   */
  public String tag(String message) {
    return "[" + name() + "] " + message;
  }

  /** Finds the code in the text of a job failure, if it contains one. */
  public static Optional<RecordLoss> findIn(String failure) {
    return Stream.of(values()).filter(code -> failure.contains(code.tag(""))).findFirst();
  }
}
