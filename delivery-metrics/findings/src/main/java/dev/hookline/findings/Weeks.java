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
 * The {@link Series#WEEKS} weeks of an organisation that end with the running one. A week starts on
 * Monday in the catalog's time zone, and the oldest has the index 0.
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

  /** Returns the Mondays from this week on, as ISO dates. */
  List<String> mondaysFrom(int week) {
    return IntStream.range(week, Series.WEEKS).mapToObj(i -> monday(i).toString()).toList();
  }

  /** Formats a day, such as {@code 12 October}. A day before these weeks also has its year. */
  String day(Instant time) {
    LocalDate day = LocalDate.ofInstant(time, zone);
    return DAY.format(day) + (day.isBefore(monday(0)) ? " " + day.getYear() : "");
  }

  /** Returns the query in a file of this package, with org, tz, now, and from as given. */
  Sql query(String file, int fromWeek) {
    return Sql.of(new SqlFiles(Weeks.class, "dev/hookline/findings").read(file))
        .bind("org", org)
        .bind("tz", zone.getId())
        .bind("from", start(fromWeek))
        .bind("now", now);
  }
}
