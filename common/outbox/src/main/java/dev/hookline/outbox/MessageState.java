package dev.hookline.outbox;

import java.util.Locale;

/** The states of a message. */
public enum MessageState {
  /** It waits for its turn or its next attempt. */
  PENDING,
  /** A worker has a lease on it. */
  SENDING,
  /**
   * It may have arrived, and its destination has {@code onUnknown: hold}. It blocks its key until
   * an operator decides.
   */
  HELD,
  /** The destination has confirmed it. */
  SENT,
  /** It has no attempts left, has expired, or got a 410. */
  FAILED,
  /** An operator dropped it, or a later message resolved it. */
  DROPPED;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
