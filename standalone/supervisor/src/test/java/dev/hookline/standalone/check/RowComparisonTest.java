package dev.hookline.standalone.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowComparisonTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "(SELECT abs(n) FROM t ORDER BY n) | true",
        "SELECT n AS `it's` FROM t ORDER BY `it's` | true",
        "SELECT n FROM (SELECT n FROM t ORDER BY n) | false",
        "SELECT format FROM t WHERE s = 'ORDER BY' | false"
      })
  void theOrderCountsIfTheQuerySorts(String query, boolean isSorted) {
    TestFile test =
        new TestFile(
            List.of(), query, List.of(List.of(IntNode.valueOf(1)), List.of(IntNode.valueOf(2))));
    JsonNodeFactory json = JsonNodeFactory.instance;
    List<JsonNode> reversed = List.of(json.arrayNode().add(2), json.arrayNode().add(1));

    assertThat(RowComparison.differences(test, reversed).isEmpty()).isEqualTo(!isSorted);
  }

  @Test
  void rowsInAnotherOrderAreMatchedOnceAndByValue() throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    List<List<JsonNode>> expected =
        mapper.readValue(
            "[[7], [7], [7], [1.0], [[2, 3]], [{\"a\": 1, \"b\": 2}]]", new TypeReference<>() {});
    JsonNode actual =
        mapper.readTree("[[{\"b\": 2, \"a\": 1}], [9], [[2, \"3\"]], [1], [\"7\"], [7.0], [8]]");

    assertThat(
            RowComparison.differences(
                new TestFile(List.of(), "SELECT 1", expected), actual.valueStream().toList()))
        .containsExactly("missing:    [7]", "unexpected: [9]", "unexpected: [8]");
  }

  @Test
  void aFormatThatCouldHideRowsIsRefused() {
    assertThatThrownBy(() -> new TestFile(List.of(), "SELECT 1 FORMAT Null", List.of()))
        .hasMessageContaining("without FORMAT");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "010", "-007", "0x1F", "0b11", "1_000", "1_000.5", "+49171", "12e34", ".5", "1.", "01.5",
        ".inf"
      })
  void aScalarThatMayBeANumberOrATextIsRefused(String scalar) {
    assertThatThrownBy(() -> read(scalar, "1"))
        .hasMessageContainingAll("events[0].body", scalar, "quotes");
    assertThatThrownBy(() -> read("1", scalar))
        .hasMessageContainingAll("rows[0][0]", scalar, "quotes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          '010'      | "010"        | "8"
          no         | "no"         | false
          on         | "on"         | true
          12:30      | "12:30"      | 750
          2027-01-31 | "2027-01-31" | 1995
          1.10       | 1.10         | "1.1"
          1.5e-7     | 1.5E-7       | 1.5
          -0.5       | -0.5         | 0.5
          """)
  void anyOtherScalarIsTakenAsItIsWritten(String scalar, String json, String other)
      throws IOException {
    TestFile test = read(scalar, scalar);
    ObjectMapper mapper = new ObjectMapper();

    assertThat(test.events().getFirst().id()).isEqualTo("010");
    assertThat(test.events().getFirst().body()).hasToString("{\"a\":" + json + "}");
    assertThat(RowComparison.differences(test, List.of(mapper.readTree("[" + json + "]"))))
        .isEmpty();
    assertThat(RowComparison.differences(test, List.of(mapper.readTree("[" + other + "]"))))
        .isNotEmpty();
  }

  private TestFile read(String inBody, String inRow) throws IOException {
    return TestFile.read(
        Files.writeString(
            folder.resolve("a.yaml"),
            "{events: [{source: github, id: 010, body: {a: %s}}], query: SELECT 1, rows: [[%s]]}"
                .formatted(inBody, inRow)));
  }
}
