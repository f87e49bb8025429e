package dev.hookline.facts.catalog;

import static dev.hookline.facts.TestCatalogs.parse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkingHoursTest {

  /** In 2026, Berlin's clocks change on Sunday, 29 March and on Sunday, 25 October. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                  | 03-20T16:50 | 03-23T09:17 | PT16H27M
          {from: 9:00, to: 17:00}             | 03-20T16:50 | 03-23T09:17 | PT27M
          {from: 09:00, to: 17:00}            | 03-27T16:50 | 03-30T09:17 | PT27M
          {from: 09:00, to: 17:00}            | 03-21T10:00 | 03-22T15:00 | PT0S
          {from: 09:00, to: 17:00}            | 03-23T12:00 | 03-23T11:00 | PT0S
          {from: 16:00, to: 24:00}            | 03-20T23:00 | 03-23T16:30 | PT1H30M
          {from: 16:00, to: 00:00}            | 03-20T23:00 | 03-23T16:30 | PT1H30M
          {from: 22:00, to: 06:00}            | 03-20T12:00 | 03-23T23:00 | PT9H
          {days: [Sun, Mon, Tue, Wed, Thu]}   | 03-19T23:00 | 03-22T02:00 | PT3H
          {days: [sun]}                       | 03-28T12:00 | 03-30T12:00 | PT23H
          {days: [sun]}                       | 10-24T12:00 | 10-26T12:00 | PT25H
          {days: [sat], from: 22:00, to: 2:30}| 03-28T12:00 | 03-30T12:00 | PT4H
          {timezone: Asia/Tokyo}              | 03-20T15:00 | 03-20T23:00 | PT1H
          """)
  void countsOnlyTheWorkingHours(String yaml, String from, String until, Duration expected) {
    WorkingHours hours =
        parse("timezone: Europe/Berlin\nworking_hours: " + yaml).workingHours().organisation();

    assertThat(hours.secondsBetween(inBerlin(from), inBerlin(until)))
        .isEqualTo(expected.toSeconds());
  }

  @Test
  void agreesWithCountingEachQuarterOfAnHour() {
    Random random = new Random(1);
    List<String> zones =
        List.of("America/Santiago", "Asia/Jerusalem", "Australia/Lord_Howe", "Pacific/Apia");
    for (int trial = 0; trial < 100; trial++) {
      WorkingHours hours =
          new WorkingHours(
              zones.get(trial % zones.size()),
              random.nextInt(1, 128),
              900L * random.nextInt(96),
              900L * random.nextInt(1, 97));
      // Samoa skipped 30 December 2011.
      Instant from =
          Instant.parse("2011-01-01T00:00:00Z").plusSeconds(900L * random.nextInt(40_000));
      Instant until = from.plusSeconds(900L * random.nextInt(40_000));
      long expected = 0;
      for (Instant at = from; at.isBefore(until); at = at.plusSeconds(900)) {
        LocalDateTime local =
            LocalDateTime.ofInstant(at, ZoneId.of(hours.workTimezone()))
                .minusSeconds(hours.workStartSeconds());
        boolean isWorkingDay = (hours.workDays() >> (local.getDayOfWeek().getValue() - 1)) % 2 == 1;
        if (isWorkingDay && local.toLocalTime().toSecondOfDay() < hours.workDaySeconds()) {
          expected += 900;
        }
      }
      assertThat(hours.secondsBetween(from, until))
          .as("%s from %s", hours, from)
          .isEqualTo(expected);
    }
  }

  @Test
  void measuresCenturies() {
    WorkingHours hours =
        parse("working_hours: {from: 09:00, to: 17:00, timezone: Europe/Berlin}")
            .workingHours()
            .organisation();
    ZonedDateTime from = ZonedDateTime.of(1950, 1, 1, 0, 0, 0, 0, ZoneId.of("Europe/Berlin"));

    assertThat(hours.secondsBetween(from.toInstant(), from.plusWeeks(50_000).toInstant()))
        .isEqualTo(50_000L * 40 * 3600);
  }

  @Test
  void aTeamTakesWhatItDoesNotSetFromTheOrganisation() {
    WorkSchedule schedule =
        parse("working_hours: {from: 09:00, to: 17:00, teams: {pune: {timezone: Asia/Kolkata}}}")
            .workingHours();

    assertThat(schedule.hoursOf(List.of("all", "pune")))
        .isEqualTo(new WorkingHours("Asia/Kolkata", 0b11111, 9 * 3600, 8 * 3600));
    assertThat(schedule.hoursOf(List.of("all")).workTimezone()).isEqualTo("UTC");
  }

  private static Instant inBerlin(String time) {
    return LocalDateTime.parse("2026-" + time).atZone(ZoneId.of("Europe/Berlin")).toInstant();
  }
}
