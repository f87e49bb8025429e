package dev.hookline.jobs.reject;

import dev.hookline.provider.json.Timestamps;
import java.time.Instant;

/** The range of times that every table can store: after 1970-01-01 and before 2100. */
public final class StorableTime {
  private StorableTime() {}

  /** Returns whether a time is in the range. */
  public static boolean contains(Instant time) {
    return time.isAfter(Instant.EPOCH) && time.isBefore(Timestamps.END);
  }
}
