package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.schema.internal.SqlFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PanelsTest {

  private static final Path RESOURCES = Path.of("src/main/resources");
  private static final Pattern TABLE = Pattern.compile("\\b(?:FROM|JOIN)\\s+([A-Za-z_.]+)");

  @Test
  void theListsOfFilesAreTheFolders() throws IOException {
    assertThat(SqlFiles.PANELS).containsExactlyInAnyOrderElementsOf(files("panels"));
    assertThat(SqlFiles.EXPLANATIONS).containsExactlyInAnyOrderElementsOf(files("explanations"));
  }

  @Test
  void everyPanelIsExplainedByAnExplanationThatExists() {
    assertThat(Panels.all()).hasSameSizeAs(SqlFiles.PANELS);
    assertThat(Panels.all().values().stream().flatMap(panel -> panel.explains().stream()))
        .isSubsetOf(Panels.explanations().keySet());
  }

  @Test
  void theDocumentationLinksEachFile() {
    String page = Page.read("metrics.md");
    String resources = "](../clickhouse-schema/src/main/resources/";
    assertThat(SqlFiles.PANELS).allMatch(file -> page.contains(resources + "panels/" + file));
    assertThat(SqlFiles.EXPLANATIONS)
        .allMatch(file -> page.contains(resources + "explanations/" + file));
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
                    .allMatch(table -> table.startsWith("v_")));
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
        "title: A,chart: pie   | chart must be one of line, bar, stacked, value, table; got 'pie'",
        "title: A,colour: red  | colour is unknown; use title, chart, unit, about, explains",
        "title: A,title: B     | title is there twice",
        "title: A,chart: line  | unit is missing: name what the axis counts",
        "chart: table,unit: ms | unit is for axes; remove it"
      })
  void aWrongHeaderNamesTheFileTheFieldAndTheFix(String fields, String message) {
    String header = "-- " + fields.replace(",", "\n-- ") + "\nSELECT 1";
    assertThatThrownBy(() -> Panel.of("ci/runs.sql", header))
        .hasMessageStartingWith("ci/runs.sql: " + message);
  }

  private static List<String> files(String folder) throws IOException {
    Path root = RESOURCES.resolve(folder);
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).map(f -> root.relativize(f).toString()).toList();
    }
  }
}
