package dev.hookline.outbox;

import java.util.Locale;

/** The states of a message. */
public enum MessageState {
  /** It waits for its turn or its next attempt. */
  PENDING,
  /** A worker has a lease on it. */
  SENDING,
  /**
   * It may have arrived, and its destination wants no repeat. It blocks its key until an operator
   * decides.
   */
  HELD,
  /** The destination has confirmed it. */
  SENT,
  /** Its attempts or its time are used up. */
  FAILED,
  /** It is no longer wanted. */
  DROPPED;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
