package dev.hookline.facts.catalog;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * When people work: the same hours on some days of each week. The hours are in local time, so they
 * follow daylight saving time. A night shift belongs to the day on which it starts.
 *
 * <p>The fields of this record are also columns of {@code fact_pull_requests}, so that the {@code
 * v_review_queue} view can compute the working time of reviews that are still pending.
 *
 * @param workTimezone an IANA time zone, such as Europe/Berlin
 * @param workDays one bit for each working day; bit 0 is Monday
 * @param workStartSeconds from local midnight to the start of work
 * @param workDaySeconds the length of a working day, 24 hours at most
 */
public record WorkingHours(
    String workTimezone, long workDays, long workStartSeconds, long workDaySeconds) {

  static final long DAY_SECONDS = 86_400;

  /** The weekday of 1970-01-01, a Thursday, counting from Monday as 0. */
  private static final long EPOCH_DAY_OF_WEEK = 3;

  /** Returns the default working hours: Monday to Friday, all day. */
  static WorkingHours weekdays(ZoneId timezone) {
    return new WorkingHours(timezone.getId(), 0b11111, 0, DAY_SECONDS);
  }

  /**
   * Returns the working seconds between two times; 0 if the second time is not later. The cost
   * grows with the number of daylight saving transitions in between, not with the number of days.
   */
  public long secondsBetween(Instant from, Instant until) {
    ZoneRules rules = ZoneId.of(workTimezone).getRules();
    long seconds = 0;
    Instant start = from;
    while (start.isBefore(until)) {
      ZoneOffsetTransition next = rules.nextTransition(start);
      Instant end = next == null || next.getInstant().isAfter(until) ? until : next.getInstant();
      int offset = rules.getOffset(start).getTotalSeconds();
      seconds +=
          secondsUntil(end.getEpochSecond() + offset)
              - secondsUntil(start.getEpochSecond() + offset);
      start = end;
    }
    return seconds;
  }

  /** Returns the working seconds from the Monday before 1970 to a local time. */
  private long secondsUntil(long localSecond) {
    long shifted = localSecond - workStartSeconds;
    long day = Math.floorDiv(shifted, DAY_SECONDS) + EPOCH_DAY_OF_WEEK;
    long dayBit = 1L << Math.floorMod(day, 7);
    long wholeDays =
        Math.floorDiv(day, 7) * Long.bitCount(workDays) + Long.bitCount(workDays & (dayBit - 1));
    long today = (workDays & dayBit) == 0 ? 0 : Math.floorMod(shifted, DAY_SECONDS);
    return wholeDays * workDaySeconds + Math.min(today, workDaySeconds);
  }
}
