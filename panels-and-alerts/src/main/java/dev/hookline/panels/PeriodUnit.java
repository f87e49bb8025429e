package dev.hookline.panels;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The length of the period that one point or bar of a chart covers. */
public enum PeriodUnit {
  DAY(Period.ofDays(1)),
  WEEK(Period.ofWeeks(1)),
  MONTH(Period.ofMonths(1)),
  QUARTER(Period.ofMonths(3)),
  YEAR(Period.ofYears(1));

  final Period length;

  PeriodUnit(Period length) {
    this.length = length;
  }

  /** Parses a name such as {@code week}, or throws a {@link ParameterException}. */
  public static PeriodUnit parse(String name) {
    List<String> names = Stream.of(values()).map(PeriodUnit::toString).toList();
    return valueOf(ParameterException.requireKnown("period", name, names).toUpperCase(Locale.ROOT));
  }

  /**
   * Returns the default unit for a time range, which gives its chart a readable number of points.
   */
  public static PeriodUnit suiting(Instant from, Instant to) {
    long days = Duration.between(from, to).toDays();
    if (days <= 200) {
      return days <= 21 ? DAY : WEEK;
    }
    return days <= 5 * 365 ? MONTH : YEAR;
  }

  /** Returns the next longer unit, or {@link #YEAR} if this is already the longest. */
  PeriodUnit nextLonger() {
    return switch (this) {
      case DAY -> WEEK;
      case WEEK -> MONTH;
      case MONTH -> QUARTER;
      case QUARTER, YEAR -> YEAR;
    };
  }

  /** Returns the first day of the period that contains a time. */
  LocalDate firstDay(Instant time, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(time, zone);
    return switch (this) {
      case DAY -> day;
      case WEEK -> day.with(DayOfWeek.MONDAY);
      case MONTH -> day.withDayOfMonth(1);
      case QUARTER -> day.withDayOfMonth(1).with(day.getMonth().firstMonthOfQuarter());
      case YEAR -> day.withDayOfYear(1);
    };
  }

  /** Returns the name in URLs, options and SQL, such as {@code week}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
