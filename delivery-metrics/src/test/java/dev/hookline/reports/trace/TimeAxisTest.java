package dev.hookline.reports.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class TimeAxisTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @Test
  void theWeekendOnWhichSummerTimeBeginsHas47Hours() {
    Instant friday = Instant.parse("2026-03-27T13:00:00Z");

    assertThat(new TimeAxis(friday, friday.plus(Duration.ofHours(100)), BERLIN).weekends())
        .containsExactly(new TimelineBuilder.Range(0.10, 0.57));
  }

  @Test
  void anAxisThatStartsOnASundayStartsShaded() {
    Instant sunday = Instant.parse("2026-03-08T13:00:00Z");

    assertThat(new TimeAxis(sunday, sunday.plus(Duration.ofHours(20)), BERLIN).weekends())
        .containsExactly(new TimelineBuilder.Range(0, 0.5));
  }

  @Test
  void everyLengthFromMinutesToCenturiesHasAFewLabels() {
    Instant from = Instant.parse("2026-03-27T13:07:11Z");
    for (long minutes = 2; minutes < 150_000_000; minutes += 1 + minutes / 4) {
      TimeAxis axis = new TimeAxis(from, from.plus(Duration.ofMinutes(minutes)), BERLIN);

      assertThat(axis.ticks()).as("%d min", minutes).hasSizeBetween(1, 11);
      assertThat(axis.weekends()).hasSizeLessThan(31);
    }
  }
}
