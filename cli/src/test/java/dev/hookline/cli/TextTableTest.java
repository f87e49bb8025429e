package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.reports.panel.Cell;
import dev.hookline.reports.panel.ResultTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextTableTest {
  @Test
  void aPayloadCannotControlTheTerminal() {
    for (String column : List.of("title", "url")) {
      assertThat(line(column, "https://a\u001b[2J\nb\u202ec\u009bd"))
          .isEqualTo("https://a [2J b c d");
    }
  }

  @Test
  void aTitleIsShortenedAndALinkIsNot() {
    assertThat(line("title", "x".repeat(70))).hasSize(60).endsWith("…");
    assertThat(line("url", "x".repeat(70))).hasSize(70);
  }

  private static String line(String column, String text) {
    ResultTable table =
        new ResultTable(
            List.of(new ResultTable.Column(column, "", null)),
            List.of(List.of(new Cell(null, text))));
    return TextTable.of(table).strip();
  }
}
