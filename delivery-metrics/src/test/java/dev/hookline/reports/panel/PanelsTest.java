package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.SqlFiles;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PanelParser;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PanelsTest {

  private static final Pattern TABLE = Pattern.compile("\\b(?:FROM|JOIN)\\s+([A-Za-z_.]+)");

  @Test
  void everyPanelIsExplainedByAnExplanationThatExists() {
    assertThat(Panels.all())
        .hasSize(
            new SqlFiles(Panels.class, "panels").list().size()
                + PanelParser.pipelinePanels().size());
    assertThat(Panels.all().get("events").explains()).contains("events");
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
}
