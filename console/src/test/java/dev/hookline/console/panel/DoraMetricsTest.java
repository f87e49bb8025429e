package dev.hookline.console.panel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoraMetricsTest {

  @ParameterizedTest
  @CsvSource({"21, 3 a day", "13.5, 13.5 a week", "1, 1 a week", "0.5, 2.2 a month", "0.01, 0.5 a year"})
  void aFrequencyHasTheUnitInWhichItIsEasyToRead(double perWeek, String text) {
    assertThat(DoraMetrics.frequency(perWeek)).isEqualTo(text);
  }
}
