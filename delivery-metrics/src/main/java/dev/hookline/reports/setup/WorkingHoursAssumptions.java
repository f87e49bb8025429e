package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.WorkSchedule;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Suggests {@code working_hours} based on when people were active, unless the catalog already sets
 * them.
 *
 * <p>It counts the hours in which an account was active rather than the events, so that a burst of
 * events counts once. The suggested working day is the range of hours that maximises the sum of
 * each hour's activity minus the hourly average.
 */
final class WorkingHoursAssumptions {
  private static final int MIN_ACTIVE_HOURS = 300;
  private static final int MIN_DAYS = 15;

  /**
   * The minimum number of active accounts. With fewer, the suggestion would reveal when an
   * individual works.
   */
  private static final int MIN_ACCOUNTS = 5;

  private static final int MAX_DAY_HOURS = 14;
  private static final double MIN_COVERED_SHARE = 0.8;

  /**
   * Returns one row with the activity in each of the 168 hours of the week, starting on Monday at
   * 00:00 local time. The {@code minute} column is the local minute at which a UTC hour begins,
   * such as 30 in India. The query avoids the {@code v_employee_metrics_hourly} view, which would
   * merge all events first.
   */
  private static final String ACTIVITY =
      """
      WITH toTimeZone(hour, {zone:String}) AS local
      SELECT countResample(0, 168, 1)(toUInt32(toDayOfWeek(local, 1) * 24 + toHour(local))) AS hours_of_week,
             count() AS total, uniqExact(source, person_id) AS accounts, uniqExact(toDate(local)) AS days,
             max(toMinute(local)) AS minute
      FROM (
        SELECT source, person_id, hour FROM internal_employee_windows
        WHERE org = {org:String} AND hour >= {from:DateTime64(3, 'UTC')} AND hour < {to:DateTime64(3, 'UTC')}
        UNION DISTINCT
        SELECT source, person_id, toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC') AS hour FROM internal_events_unmerged
        WHERE org = {org:String} AND hour >= {from:DateTime64(3, 'UTC')} AND hour < {to:DateTime64(3, 'UTC')}
          AND late = 1 AND person_id <> '' AND length(contributions) > 0)
      """;

  /** A working day; {@code start} is an hour of the day, and the day may end after midnight. */
  private record Shift(int start, int length) {
    /** Returns the activity during this shift on a day of the week, where 0 is Monday. */
    long activityOn(int day, long[] week) {
      return IntStream.range(0, length).mapToLong(i -> week[(24 * day + start + i) % 168]).sum();
    }
  }

  private final AssumptionSource source;

  WorkingHoursAssumptions(AssumptionSource source) {
    this.source = source;
  }

  AssumptionList read() {
    boolean isSet = source.applied().json().has("working_hours");
    return AssumptionList.of(
        "working-hours",
        "Working hours",
        "Without working hours in the catalog, a wait for a review counts every hour from Monday to Friday.",
        isSet ? List.of() : suggest(),
        List.of());
  }

  private List<Assumption> suggest() {
    boolean hasZone = source.applied().json().has("timezone");
    String zone = (hasZone ? source.catalog().timezone() : source.filter().zone()).getId();
    ResultRow row = source.rows(source.bind(ACTIVITY).bind("zone", zone)).get(0);
    long total = row.number("total");
    if (total < MIN_ACTIVE_HOURS
        || row.number("accounts") < MIN_ACCOUNTS
        || row.number("days") < MIN_DAYS) {
      return List.of();
    }
    long[] week = row.texts("hours_of_week").stream().mapToLong(Long::parseLong).toArray();
    Shift shift = busiestShift(week, total);
    List<String> days = new ArrayList<>();
    long covered = 0;
    for (int day = 0; day < 7; day++) {
      // A working day has at least half the activity of an average day.
      if (shift.activityOn(day, week) * 14 >= total) {
        days.add(WorkSchedule.DAYS.get(day));
        covered += shift.activityOn(day, week);
      }
    }
    if (shift.length() > MAX_DAY_HOURS || covered < MIN_COVERED_SHARE * total) {
      return List.of();
    }
    LocalTime from = LocalTime.of(shift.start(), (int) row.number("minute"));
    LocalTime to = from.plusHours(shift.length());
    ObjectNode hours = JsonNodeFactory.instance.objectNode();
    ArrayNode dayNames = hours.putArray("days");
    days.forEach(dayNames::add);
    hours.put("from", from.toString()).put("to", to.toString()).put("timezone", zone);
    String meaning =
        "%d %% of the activity falls into these hours on %s."
            .formatted(100 * covered / total, String.join(", ", days));
    return List.of(
        Assumption.of(
            "%s to %s, %s".formatted(from, to, zone),
            total,
            "active hour",
            new Meaning(meaning, DecidedBy.DEFAULT, false),
            List.of(source.editor().set("Count only these hours", "working_hours", hours))));
  }

  private static Shift busiestShift(long[] week, long total) {
    Shift best = new Shift(0, 24);
    long bestExcess = 0;
    for (int start = 0; start < 24; start++) {
      for (int length = 1; length < 24; length++) {
        Shift shift = new Shift(start, length);
        long activity = IntStream.range(0, 7).mapToLong(day -> shift.activityOn(day, week)).sum();
        long excess = 24 * activity - length * total;
        if (excess > bestExcess) {
          best = shift;
          bestExcess = excess;
        }
      }
    }
    return best;
  }
}
