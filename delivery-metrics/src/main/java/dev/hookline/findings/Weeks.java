package dev.hookline.findings;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlFiles;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The calendar of the {@link Series#WEEKS} weeks that are tested, of which the last is the current
 * week. Weeks start on Monday in the catalog's time zone, and the oldest has index 0.
 */
record Weeks(String org, Instant now, ZoneId zone) {

  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM", Locale.UK);

  LocalDate monday(int week) {
    return LocalDate.ofInstant(now, zone)
        .with(DayOfWeek.MONDAY)
        .minusWeeks(Series.WEEKS - 1 - week);
  }

  Instant start(int week) {
    return monday(week).atStartOfDay(zone).toInstant();
  }

  /** Returns the Mondays of the given week and all later weeks, as ISO dates. */
  List<String> mondaysFrom(int week) {
    return IntStream.range(week, Series.WEEKS).mapToObj(i -> monday(i).toString()).toList();
  }

  /**
   * Formats a day, such as {@code 12 October}. The year is added for a day before the first week.
   */
  String day(Instant time) {
    LocalDate day = LocalDate.ofInstant(time, zone);
    return DAY.format(day) + (day.isBefore(monday(0)) ? " " + day.getYear() : "");
  }

  /**
   * Loads a query from this package's resources, and binds {@code org}, {@code tz}, {@code now} and
   * {@code from}, which is the start of the week with the index {@code fromWeek}.
   */
  Sql query(String file, int fromWeek) {
    return Sql.of(new SqlFiles(Weeks.class, "dev/hookline/findings").read(file))
        .bind("org", org)
        .bind("tz", zone.getId())
        .bind("from", start(fromWeek))
        .bind("now", now);
  }
}
