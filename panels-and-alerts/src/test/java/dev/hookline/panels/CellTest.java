package dev.hookline.panels;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellTest {

  private static final ZoneId KOLKATA = ZoneId.of("Asia/Kolkata");

  @ParameterizedTest
  @CsvSource({
    "0, SECONDS, 0 s",
    "59.6, SECONDS, 1 min",
    "416, SECONDS, 7 min",
    "3569, SECONDS, 59 min",
    "3599, SECONDS, 1 h",
    "3600, SECONDS, 1 h",
    "86369, SECONDS, 23 h 59 min",
    "86399, SECONDS, 1 d",
    "172000, SECONDS, 2 d",
    "183600, SECONDS, 2 d 3 h",
    "1620, WORKING_SECONDS, 27 working min",
    "3599, WORKING_SECONDS, 1 working h",
    "9000, WORKING_SECONDS, 2.5 working h",
    "183600, WORKING_SECONDS, 51 working h",
    "0.125, SHARE, 13 %",
    "0.053, SHARE, 5.3 %",
    "0, SHARE, 0 %",
    "1, SHARE, 100 %",
    "17.34, NUMBER, 17.3",
    "12, NUMBER, 12",
    "1234567, NUMBER, '1,234,567'"
  })
  void writesNumbersAsPeopleDo(double value, ColumnUnit unit, String text) {
    assertThat(Cell.number(value, unit)).isEqualTo(text);
  }

  @Test
  void writesTimesInTheZoneAndDatesAsTheyAre() throws Exception {
    assertThat(text("\"2026-03-02 18:30:00.000\"", "Nullable(DateTime64(3, 'UTC'))"))
        .isEqualTo("2026-03-03 00:00");
    assertThat(text("\"2026-03-02\"", "Date")).isEqualTo("2026-03-02");
  }

  @Test
  void aMissingValueIsADash() throws Exception {
    assertThat(text("null", "Nullable(Int64)")).isEqualTo("–");
    assertThat(text("\"\"", "String")).isEqualTo("–");
    assertThat(text("[]", "Array(String)")).isEqualTo("–");
  }

  @Test
  void aTrendHasGapsWhereThereIsNoValue() throws Exception {
    assertThat(Cell.trend(json("[0, null, 5, 10]").valueStream().toList()).text())
        .isEqualTo("▁ ▅█");
    assertThat(Cell.trend(json("[0, 0]").valueStream().toList()).text()).isBlank();
  }

  private static String text(String value, String type) throws Exception {
    return Cell.of(json(value), type, ColumnUnit.NUMBER, KOLKATA).text();
  }

  private static JsonNode json(String text) throws Exception {
    return new ObjectMapper().readTree(text);
  }
}
