package dev.hookline.contract;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The codes of the job's failures that only {@code hookline recover} ends. Flink reports a failure
 * only as text, so the job puts the code into the message, where other processes find it.
 */
public enum RecordLoss {
  /** Kafka has deleted records before the job read them. */
  UNREAD_RECORDS_DELETED,
  /** The topic lacks records that the job has read, because it was truncated or recreated. */
  READ_RECORDS_LOST;

  /** Returns the message with this code in front, where it survives truncation. */
  public String tag(String message) {
    return "[" + name() + "] " + message;
  }

  /** Returns the code in a text that quotes a failure of the job, if it has one. */
  public static Optional<RecordLoss> findIn(String failure) {
    return Stream.of(values()).filter(code -> failure.contains(code.tag(""))).findFirst();
  }
}
