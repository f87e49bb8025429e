package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuditCommandTest {
  private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "90min, 2026-03-02T10:30:00Z",
    "2026-03-01, 2026-03-01T00:00:00Z",
    "2026-03-02T14:00+05:30, 2026-03-02T08:30:00Z",
    "999999999d, 1970-01-01T00:00:00Z"
  })
  void sinceIsAnAgeADayOrATime(String text, Instant time) {
    assertThat(AuditCommand.parseSince(text, NOW)).isEqualTo(time);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "6", "-1h", "2026-02-30", "2026-03-02T14:00"})
  void anInvalidSinceIsRejectedWithExamples(String text) {
    assertThatThrownBy(() -> AuditCommand.parseSince(text, NOW))
        .hasMessageContainingAll("--since", "6h");
  }
}
