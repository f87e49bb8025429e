package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.SqlFiles;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PanelsTest {

  private static final Pattern TABLE = Pattern.compile("\\b(?:FROM|JOIN)\\s+([A-Za-z_.]+)");

  @Test
  void aPageStandsWhereItsFirstPanelDoesAndAPanelWithoutOrderComesLast() {
    List<Panel> panels =
        List.of(
            panel("a/new.sql", ""),
            panel("a/first.sql", "-- order: 100\n"),
            panel("b/last.sql", ""),
            panel("b/late.sql", "-- order: 300\n"),
            panel("b/early.sql", "-- order: 20\n"));
    assertThat(Panels.inDisplayOrder(panels).keySet())
        .containsExactly("early", "late", "last", "first", "new");
  }

  @Test
  void twoPanelsWithOneNameAreRejected() {
    List<Panel> panels = List.of(panel("a/runs.sql", ""), panel("b/runs.sql", ""));
    assertThatThrownBy(() -> Panels.inDisplayOrder(panels)).hasMessageContaining("runs.sql");
  }

  @Test
  void everyPanelIsExplainedByAnExplanationThatExists() {
    assertThat(Panels.all()).hasSameSizeAs(new SqlFiles(Panels.class, "panels").list());
    assertThat(Panels.all().values().stream().flatMap(panel -> panel.explains().stream()))
        .isSubsetOf(Panels.explanations().keySet());
  }

  @Test
  void everyCaptionFitsOnOneLine() {
    assertThat(Panels.all().values())
        .extracting(Panel::caption)
        .allSatisfy(
            caption ->
                assertThat(caption)
                    .as("the first sentence of about; move details into further sentences")
                    .hasSizeLessThanOrEqualTo(60));
  }

  @Test
  void theyReadOnlyReadingViews() {
    Stream.concat(
            Panels.all().values().stream().map(Panel::sql),
            Panels.explanations().values().stream().map(Explanation::sql))
        .forEach(
            sql ->
                assertThat(TABLE.matcher(sql).results().map(found -> found.group(1)))
                    .as(sql)
                    .isNotEmpty()
                    .allMatch(
                        table ->
                            table.matches("(v|internal)_.+") || sql.contains(table + " AS (")));
  }

  @Test
  void readsTheHeader() {
    Panel panel =
        Panel.of(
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
        "title: A,chart: pie   | chart must be one of line, bar, stacked, stacked-rows, value",
        "title: A,colour: red  | colour is unknown; use title, order, chart, unit, about",
        "chart: table,order: a | order must be 0 to 999999; got 'a'",
        "title: A,title: B     | title is repeated",
        "title: A,chart: line  | unit is missing: name what the axis counts",
        "chart: table,unit: ms | unit is for axes; remove it"
      })
  void aHeaderErrorNamesTheFileTheFieldAndTheFix(String fields, String message) {
    String header = "-- " + fields.replace(",", "\n-- ") + "\nSELECT 1";
    assertThatThrownBy(() -> Panel.of("ci/runs.sql", header))
        .hasMessageStartingWith("ci/runs.sql: " + message);
  }

  private static Panel panel(String file, String order) {
    return Panel.of(file, order + "-- title: T\n-- chart: table\n-- about: A.\nSELECT 1");
  }
}
