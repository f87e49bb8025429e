package dev.hookline.jobs.reject;

import java.time.Instant;

/** The range of times that every table can store: after 1970-01-01 and before 2100. */
public final class StorableTime {

  private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

  private StorableTime() {}

  /** Returns whether a time is in the range. */
  public static boolean contains(Instant time) {
    return time.isAfter(Instant.EPOCH) && time.isBefore(END);
  }
}
