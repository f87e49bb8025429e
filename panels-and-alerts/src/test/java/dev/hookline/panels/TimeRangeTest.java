package dev.hookline.panels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeRangeTest {
  private static final Instant NOW = Instant.parse("2026-05-20T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "period=week, 2026-02-16T00:00:00Z, 2026-05-20T12:00:00Z",
    "from=7d period=week at=2026-05-11, 2026-05-13T12:00:00Z, 2026-05-18T00:00:00Z",
    "period=quarter at=2026-04-01, 2026-04-01T00:00:00Z, 2026-05-20T12:00:00Z",
    "period=month at=2026-03-01 tz=Asia/Kolkata, 2026-02-28T18:30:00Z, 2026-03-31T18:30:00Z",
    "period=day at=2026-03-29 tz=Europe/Berlin, 2026-03-28T23:00:00Z, 2026-03-29T22:00:00Z"
  })
  void aPointOfAChartIsThePartOfItsPeriodWithinTheChosenTime(
      String given, Instant from, Instant to) {
    assertThat(parse(given)).extracting(TimeRange::from, TimeRange::to).containsExactly(from, to);
  }

  @ParameterizedTest
  @CsvSource({
    "from=2026-05-13 tz=Asia/Kolkata, 13 May 2026 to 20 May 2026 (Asia/Kolkata)",
    "from=7d tz=Asia/Kolkata, 13 May 2026 17:30 to 20 May 2026 (Asia/Kolkata)"
  })
  void aRangeThatStartsWithinADayNamesTheTime(String given, String text) {
    assertThat(parse(given)).hasToString(text);
  }

  @ParameterizedTest
  @CsvSource({
    "from=1970-01-01, from must be in the years 2000 to 2099",
    "to=9999-01-01, to must be in the years 2000 to 2099",
    "from=99999999999999999999d, from must be a day",
    "from=2001-01-01 period=day, period 'day' gives more than 1500 rows",
    "at=2025-01-01, at is outside the time range"
  })
  void aTimeBeyondTheLimitsIsRejected(String given, String message) {
    assertThatThrownBy(() -> parse(given))
        .isInstanceOf(ParameterException.class)
        .hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource({
    "from=2026-02-01 to=2026-03-01, 2026-01-01T00:00:00Z",
    "from=2026-03-01 to=2026-04-01, 2026-02-01T00:00:00Z",
    "from=2026-01-01 to=2026-04-01, 2025-10-01T00:00:00Z",
    "from=2026-04-01 to=2026-05-01 tz=Europe/Berlin, 2026-02-28T23:00:00Z",
    "from=2026-03-01 to=2026-03-31, 2026-01-30T00:00:00Z",
    "from=2026-03-02 to=2026-04-01, 2026-01-31T00:00:00Z",
    "from=7d, 2026-05-06T12:00:00Z"
  })
  void calendarMonthsAreComparedWithCalendarMonthsAndOtherRangesWithTheSameLength(
      String given, Instant previousFrom) {
    assertThat(parse(given).previousFrom()).isEqualTo(previousFrom);
  }

  @ParameterizedTest
  @CsvSource({
    "from=14d, DAY",
    "from=30d, WEEK",
    "tz=UTC, WEEK",
    "from=365d, MONTH",
    "from=2000-01-01 to=2099-01-01, YEAR",
    "from=14d period=week, WEEK",
    "from=365d at=2026-03-01, MONTH"
  })
  void theDefaultPeriodSuitsTheLengthOfTheRange(String given, PeriodUnit period) {
    assertThat(parse(given).period()).isEqualTo(period);
  }

  private static TimeRange parse(String given) {
    Map<String, String> parameters =
        Stream.of(given.split(" "))
            .map(pair -> pair.split("="))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    return TimeRange.parse(parameters, NOW);
  }
}
