package dev.hookline.provider;

/** Where an event's time comes from. */
public enum EventTimeSource {
  /** The time is from the payload. */
  PAYLOAD("payload"),
  /** The payload has no time, so the time of receipt is used. The event counts for no metric. */
  RECEIVED("received"),
  /** The payload's time is more than a day after the receipt. The event counts for no metric. */
  FUTURE("future");

  private final String wireName;

  EventTimeSource(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the stored name. */
  public String wireName() {
    return wireName;
  }
}
