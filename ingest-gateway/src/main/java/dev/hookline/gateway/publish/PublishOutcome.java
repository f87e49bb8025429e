package dev.hookline.gateway.publish;

import java.util.Locale;

/** The outcome of publishing a record. */
public sealed interface PublishOutcome {
  /** Whether the record is durable, so that the sender may get a 202. */
  default boolean isStored() {
    return this instanceof Confirmed || this instanceof InOutbox || this instanceof AllStored;
  }

  /** Returns the metric label. */
  default String label() {
    return this instanceof InOutbox
        ? "outbox"
        : getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  /** Why the record is not stored, for the log and the status; empty if it is. */
  default String reason() {
    return "";
  }

  /** All in-sync replicas have the record. */
  record Confirmed(int partition, long offset) implements PublishOutcome {}

  /** PostgreSQL has committed the record. The worker forwards it to Kafka. */
  record InOutbox() implements PublishOutcome {}

  /** Each record of a batch is confirmed or in the outbox. */
  record AllStored() implements PublishOutcome {}

  /** The record is not stored and will not be. */
  record Failed(String reason) implements PublishOutcome {}

  /**
   * The record may be stored, or may still be written. This is the outcome of a timeout, for
   * example. If the record is sent again, the job drops the duplicate.
   */
  record Unknown(String reason) implements PublishOutcome {}
}
