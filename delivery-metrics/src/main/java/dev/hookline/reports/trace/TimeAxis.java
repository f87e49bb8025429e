package dev.hookline.reports.trace;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A linear time axis that maps {@code from} to position 0 and {@code to}, which must be later, to
 * position 1.
 */
record TimeAxis(Instant from, Instant to, ZoneId zone) {
  /**
   * The longest axis on which weekends are shaded. Beyond that, they are only a few pixels wide.
   */
  private static final Duration MAX_SHADED = Duration.ofDays(200);

  private static final int MAX_TICKS = 10;

  private record Interval(int amount, ChronoUnit unit, String pattern) {
    Duration length() {
      return unit.getDuration().multipliedBy(amount);
    }
  }

  private static final List<Interval> INTERVALS =
      List.of(
          new Interval(1, ChronoUnit.MINUTES, "HH:mm"),
          new Interval(5, ChronoUnit.MINUTES, "HH:mm"),
          new Interval(15, ChronoUnit.MINUTES, "HH:mm"),
          new Interval(30, ChronoUnit.MINUTES, "HH:mm"),
          new Interval(1, ChronoUnit.HOURS, "HH:mm"),
          new Interval(3, ChronoUnit.HOURS, "HH:mm"),
          new Interval(6, ChronoUnit.HOURS, "HH:mm"),
          new Interval(12, ChronoUnit.HOURS, "HH:mm"),
          new Interval(1, ChronoUnit.DAYS, "EEE d"),
          new Interval(2, ChronoUnit.DAYS, "EEE d"),
          new Interval(1, ChronoUnit.WEEKS, "d MMM"),
          new Interval(2, ChronoUnit.WEEKS, "d MMM"),
          new Interval(1, ChronoUnit.MONTHS, "MMM"),
          new Interval(3, ChronoUnit.MONTHS, "MMM yyyy"),
          new Interval(1, ChronoUnit.YEARS, "yyyy"),
          new Interval(5, ChronoUnit.YEARS, "yyyy"),
          new Interval(50, ChronoUnit.YEARS, "yyyy"));

  /**
   * Returns the position of a time on this axis, from 0 to 1. A time outside the axis is clamped to
   * the nearer end.
   */
  double position(Instant time) {
    double share = (double) Duration.between(from, time).toMillis() / length().toMillis();
    return Math.round(Math.max(0, Math.min(1, share)) * 1e5) / 1e5;
  }

  boolean shadesWeekends() {
    return length().compareTo(MAX_SHADED) <= 0;
  }

  /**
   * Returns one range for each weekend on the axis, or none if the axis is too long to shade them.
   */
  List<TimelineBuilder.Range> weekends() {
    List<TimelineBuilder.Range> weekends = new ArrayList<>();
    LocalDate saturday =
        LocalDate.ofInstant(from, zone).with(TemporalAdjusters.previousOrSame(DayOfWeek.SATURDAY));
    for (; shadesWeekends() && startOf(saturday).isBefore(to); saturday = saturday.plusWeeks(1)) {
      Instant monday = startOf(saturday.plusDays(2));
      if (monday.isAfter(from)) {
        weekends.add(new TimelineBuilder.Range(position(startOf(saturday)), position(monday)));
      }
    }
    return weekends;
  }

  /**
   * Returns the axis labels, placed at round local times. If the labels are times of day, midnight
   * is labelled with the date instead.
   */
  List<TimelineBuilder.Tick> ticks() {
    Interval interval =
        INTERVALS.stream()
            .filter(
                candidate -> candidate.length().multipliedBy(MAX_TICKS).compareTo(length()) >= 0)
            .findFirst()
            .orElse(INTERVALS.get(INTERVALS.size() - 1));
    LocalDate day = LocalDate.ofInstant(from, zone);
    LocalDateTime at =
        (switch (interval.unit) {
              case WEEKS -> day.with(DayOfWeek.MONDAY);
              case MONTHS, YEARS -> day.withDayOfYear(1);
              default -> day;
            })
            .atStartOfDay();
    List<TimelineBuilder.Tick> ticks = new ArrayList<>();
    for (; at.atZone(zone).toInstant().isBefore(to); at = at.plus(interval.amount, interval.unit)) {
      Instant time = at.atZone(zone).toInstant();
      boolean isNewDay = interval.unit.isTimeBased() && at.toLocalTime().toSecondOfDay() == 0;
      if (!time.isBefore(from)) {
        String pattern = isNewDay ? "EEE d" : interval.pattern;
        ticks.add(
            new TimelineBuilder.Tick(
                position(time), DateTimeFormatter.ofPattern(pattern, Locale.US).format(at)));
      }
    }
    return ticks;
  }

  private Instant startOf(LocalDate day) {
    return day.atStartOfDay(zone).toInstant();
  }

  private Duration length() {
    return Duration.between(from, to);
  }
}
