package dev.hookline.outbox;

import java.util.Locale;

/** The delivery state of an outbox message. */
public enum MessageState {
  /** The message waits for its turn or for its next attempt. */
  PENDING,
  /** A worker has leased the message. */
  SENDING,
  /**
   * It is unknown whether the message arrived, and its destination has {@code onUnknown: hold}.
   * Later messages with the same order key wait until an operator retries or drops it.
   */
  HELD,
  /** The destination has acknowledged the message. */
  SENT,
  /** The message has used up its attempts, has expired, or was refused for good, as by HTTP 410. */
  FAILED,
  /** An operator dropped the message, or its alert ended before the message was sent. */
  DROPPED;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
