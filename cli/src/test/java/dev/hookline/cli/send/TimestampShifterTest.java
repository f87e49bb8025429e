package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimestampShifterTest {

  @Test
  void shiftsEveryFormOfATimestampAndKeepsItsForm() {
    String body =
        """
            {"a": "2019-05-15T15:20:33Z", "b": ["2021-01-01T00:00:00.123Z"],
             "c": {"d": "2019-02-15T19:15:40.470-0800", "e": "2019-05-15T15:20:30+02:00"},
             "f": ["2019-05-15 15:20:33 UTC", "2019-05-15 15:20:33 +0200"],
             "created_at": 1557933565, "timestamp": 1550286940507,
             "id": 1557933565, "text": "on 2019-05-15T15:20:33Z", "day": "2019-05-15"}
            """;

    assertThat(TimestampShifter.shift(body.getBytes(UTF_8), Duration.ofDays(1)))
        .asString(UTF_8)
        .isEqualTo(
            """
            {"a": "2019-05-16T15:20:33Z", "b": ["2021-01-02T00:00:00.123Z"],
             "c": {"d": "2019-02-16T19:15:40.470-0800", "e": "2019-05-16T15:20:30+02:00"},
             "f": ["2019-05-16 15:20:33 UTC", "2019-05-16 15:20:33 +0200"],
             "created_at": 1558019965, "timestamp": 1550373340507,
             "id": 1557933565, "text": "on 2019-05-15T15:20:33Z", "day": "2019-05-15"}
            """);
  }

  @Test
  void keepsAnImpossibleDateAndOtherCharacters() {
    byte[] body = "{\"ä\": \"2019-13-45T15:20:33Z\"}".getBytes(UTF_8);

    assertThat(TimestampShifter.shift(body, Duration.ofDays(1))).isEqualTo(body);
  }
}
