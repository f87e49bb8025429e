package dev.hookline.facts.ci;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A time interval in epoch seconds. It is empty if its end is not after its start. */
record Interval(long start, long end) {

  static Interval between(Instant start, Instant end) {
    return new Interval(start.getEpochSecond(), end.getEpochSecond());
  }

  /** Returns the number of seconds that lie in at least one of the intervals. */
  static long coveredSeconds(List<Interval> intervals) {
    List<Interval> byStart = new ArrayList<>(intervals);
    byStart.sort(Comparator.comparingLong(Interval::start));
    long seconds = 0;
    long coveredUntil = Long.MIN_VALUE;
    for (Interval interval : byStart) {
      seconds += interval.notBefore(coveredUntil).seconds();
      coveredUntil = Math.max(coveredUntil, interval.end());
    }
    return seconds;
  }

  Interval notBefore(long second) {
    return new Interval(Math.max(start, second), end);
  }

  long seconds() {
    return Math.max(0, end - start);
  }
}
