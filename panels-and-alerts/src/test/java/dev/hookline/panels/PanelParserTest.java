package dev.hookline.panels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PanelParserTest {
  private static final PanelParser PARSER =
      new PanelParser(List.of("rows"), List.of("tiles"), Map.of("fold", List.of("early")));

  @Test
  void aPageStandsWhereItsFirstPanelDoesAndAPanelWithoutOrderComesLast() {
    List<Panel> panels =
        List.of(
            panel("a/new.sql", ""),
            panel("a/first.sql", "-- order: 100\n"),
            panel("b/last.sql", ""),
            panel("b/late.sql", "-- order: 300\n"),
            panel("b/early.sql", "-- order: 20\n"));
    assertThat(PanelParser.inDisplayOrder(panels).keySet())
        .containsExactly("early", "late", "last", "first", "new");
  }

  @Test
  void twoPanelsWithOneNameAreRejected() {
    List<Panel> panels = List.of(panel("a/runs.sql", ""), panel("b/runs.sql", ""));
    assertThatThrownBy(() -> PanelParser.inDisplayOrder(panels)).hasMessageContaining("runs.sql");
  }

  @Test
  void thePageGetsTheOptionsBesideTheOtherKeys() {
    Panel panel = panel("a/runs.sql", "-- fold: early\n");
    assertThat(panel.has("fold", "early")).isTrue();
    JsonNode pages = new ObjectMapper().valueToTree(PanelHeader.byPage(List.of(panel)));
    assertThat(pages.at("/a/0").fieldNames())
        .toIterable()
        .containsExactly(
            "name", "title", "chart", "unit", "about", "explains", "parameters", "fold");
  }

  @Test
  void readsTheHeader() {
    Panel panel =
        PARSER.parse(
            "ci/runs.sql",
            """
            -- title: Runs
            -- chart: line
            -- unit: runs
            -- about: All runs.
            -- a comment
            SELECT {org:String}
            """);
    assertThat(panel.name()).isEqualTo("runs");
    assertThat(panel.page()).isEqualTo("ci");
    assertThat(panel.explains()).isEmpty();
    assertThat(panel.sql()).isEqualTo("-- a comment\nSELECT {org:String}\n");
    assertThat(panel.parameters()).containsExactly("org");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chart: table          | title is missing; start the file with -- title: ...",
        "title: A,chart: pie   | chart must be one of line, bar, stacked, rows, tiles, table",
        "title: A,colour: red  | colour is unknown; use title, order, chart, unit, about",
        "chart: table,order: a | order must be 0 to 999999; got 'a'",
        "chart: table,fold: no | fold must be one of early; got 'no'",
        "title: A,title: B     | title is repeated",
        "title: A,chart: line  | unit is missing: name what the axis counts",
        "chart: table,unit: ms | unit is for axes; remove it"
      })
  void aHeaderErrorNamesTheFileTheFieldAndTheFix(String fields, String message) {
    String header = "-- " + fields.replace(",", "\n-- ") + "\nSELECT 1";
    assertThatThrownBy(() -> PARSER.parse("ci/runs.sql", header))
        .hasMessageStartingWith("ci/runs.sql: " + message);
  }

  private static Panel panel(String file, String order) {
    return PARSER.parse(file, order + "-- title: T\n-- chart: table\n-- about: A.\nSELECT 1");
  }
}
