package dev.hookline.panels;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The time range that a panel covers, and the length of the periods into which a chart divides it.
 *
 * @param from the start of the range, inclusive
 * @param to the end of the range, exclusive
 * @param zone the time zone in which days begin
 */
public record TimeRange(Instant from, Instant to, PeriodUnit period, ZoneId zone) {

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ROOT);
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("d MMM yyyy HH:mm", Locale.ROOT);

  private static final Duration DEFAULT_SPAN = Duration.ofDays(90);
  private static final Instant MIN_TIME = Instant.parse("2000-01-01T00:00:00Z");
  private static final Instant MAX_TIME = Instant.parse("2100-01-01T00:00:00Z");
  private static final List<String> ZONES =
      ZoneId.getAvailableZoneIds().stream().filter(zone -> !zone.startsWith("SystemV/")).toList();
  private static final int MAX_PERIODS = 1_500;

  /** Returns a range in UTC, with a period that suits its length. */
  public static TimeRange of(Instant from, Instant to) {
    return new TimeRange(from, to, PeriodUnit.suiting(from, to), ZoneId.of("UTC"));
  }

  /**
   * Parses a range from user input.
   *
   * @param input {@code from}, {@code to}, {@code period} and {@code tz}, each optional. The
   *     default period suits the length of the range. If the key {@code at} gives a day, the range
   *     is narrowed to the period, such as the week, that contains this day
   * @throws ParameterException if a value is invalid
   */
  public static TimeRange parse(Map<String, String> input, Instant now) {
    Map<String, String> values = new HashMap<>(input);
    values.values().removeIf(String::isEmpty);
    Optional<PeriodUnit> chosen = Optional.ofNullable(values.get("period")).map(PeriodUnit::parse);
    ZoneId zone =
        ZoneId.of(ParameterException.requireKnown("tz", values.getOrDefault("tz", "UTC"), ZONES));
    Instant to = values.containsKey("to") ? parseTime("to", values, now, zone) : now;
    // By default, the first week of a chart is a whole week.
    Instant from =
        values.containsKey("from")
            ? parseTime("from", values, now, zone)
            : PeriodUnit.WEEK.firstDay(to.minus(DEFAULT_SPAN), zone).atStartOfDay(zone).toInstant();
    if (!from.isBefore(to)) {
      throw new ParameterException("from must be before the end, " + to + "; got " + from);
    }
    PeriodUnit period = chosen.orElse(PeriodUnit.suiting(from, to));
    if (from.atZone(zone).plus(period.length.multipliedBy(MAX_PERIODS)).toInstant().isBefore(to)) {
      throw new ParameterException(
          "period '%s' gives more than %d rows; choose a longer period or a shorter time range"
              .formatted(period, MAX_PERIODS));
    }
    TimeRange range = new TimeRange(from, to, period, zone);
    return values.containsKey("at") ? range.periodOf(parseTime("at", values, now, zone)) : range;
  }

  /**
   * Returns the start of the previous range, which ends at {@code from} and is as long as this
   * range. If this range consists of whole calendar months, the previous one has the same number of
   * months.
   */
  public Instant previousFrom() {
    LocalDate first = PeriodUnit.MONTH.firstDay(from, zone);
    LocalDate end = PeriodUnit.MONTH.firstDay(to, zone);
    boolean isWholeMonths =
        first.atStartOfDay(zone).toInstant().equals(from)
            && end.atStartOfDay(zone).toInstant().equals(to);
    return isWholeMonths
        ? first.minus(first.until(end)).atStartOfDay(zone).toInstant()
        : from.minus(Duration.between(from, to));
  }

  /**
   * Narrows this range to the period that contains the given time. The result never extends beyond
   * this range, so the first and last periods may be partial.
   */
  private TimeRange periodOf(Instant at) {
    LocalDate first = period.firstDay(at, zone);
    Instant start = Collections.max(List.of(from, first.atStartOfDay(zone).toInstant()));
    Instant end =
        Collections.min(List.of(to, first.plus(period.length).atStartOfDay(zone).toInstant()));
    if (!start.isBefore(end)) {
      throw new ParameterException(
          "at is outside the time range; choose a range that includes " + first);
    }
    return new TimeRange(start, end, period, zone);
  }

  /**
   * Returns the first day of each period in this range, like the {@code internal_periods} view in
   * ClickHouse.
   */
  public List<LocalDate> periods() {
    LocalDate last = period.firstDay(to.minusMillis(1), zone);
    return period.firstDay(from, zone).datesUntil(last.plusDays(1), period.length).toList();
  }

  /**
   * Returns a copy with longer periods (such as weeks instead of days) if this range would
   * otherwise have more than {@code max} of them.
   */
  public TimeRange withMaxPeriods(int max) {
    if (period == PeriodUnit.YEAR || periods().size() <= max) {
      return this;
    }
    PeriodUnit longer = period.nextLonger();
    return new TimeRange(from, to, longer, zone).withMaxPeriods(max);
  }

  /** Returns whether the last period has not ended. */
  boolean isRunning(Instant now) {
    LocalDate end = period.firstDay(to.minusMillis(1), zone).plus(period.length);
    return now.isBefore(end.atStartOfDay(zone).toInstant());
  }

  private static Instant parseTime(
      String name, Map<String, String> values, Instant now, ZoneId zone) {
    String text = values.get(name);
    Instant time;
    try {
      time =
          Character.isLetter(text.charAt(text.length() - 1))
              ? now.minus(Durations.parse(text))
              : LocalDate.parse(text).atStartOfDay(zone).toInstant();
    } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
      throw new ParameterException(
          name + " must be a day such as 2026-03-02, or a time ago such as 7d; got '" + text + "'");
    }
    if (time.isBefore(MIN_TIME) || time.isAfter(MAX_TIME)) {
      throw new ParameterException(name + " must be in the years 2000 to 2099; got '" + text + "'");
    }
    return time;
  }

  /**
   * Binds this range to the query parameters {@code from}, {@code to}, {@code period} and {@code
   * tz}. It also binds {@code before} to the start of the previous range.
   */
  public Sql bind(String query) {
    return Sql.of(query)
        .bind("before", previousFrom())
        .bind("from", from)
        .bind("to", to)
        .bind("period", period.toString())
        .bind("tz", zone.getId());
  }

  /**
   * Returns the days and the zone, such as {@code 22 Dec 2025 to 20 Mar 2026 (UTC)}. If the range
   * has only a part of its first day, the time at which it starts follows that day.
   */
  @Override
  public String toString() {
    boolean isWholeDay =
        LocalDate.ofInstant(from, zone).atStartOfDay(zone).toInstant().equals(from);
    return "%s (%s)".formatted(days(isWholeDay ? DAY : MINUTE, from, to), zone);
  }

  /** Returns the days of the previous range, such as {@code 1 Feb 2026 to 28 Feb 2026}. */
  public String previousDays() {
    return days(DAY, previousFrom(), from);
  }

  private String days(DateTimeFormatter first, Instant start, Instant end) {
    return first.format(start.atZone(zone)) + " to " + DAY.format(end.minusMillis(1).atZone(zone));
  }
}
