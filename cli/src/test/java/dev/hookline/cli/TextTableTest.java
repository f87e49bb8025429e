package dev.hookline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.panels.ResultTable.Column;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextTableTest {
  private static final String TITLE =
      "Mask personal data in the logs of the settlement report, and in its e-mails";
  private static final String URL = "https://github.com/acme/payments/pull/47";

  @Test
  void aPayloadCannotControlTheTerminal() {
    TextTable table =
        new TextTable().add(Column.text("url"), Stream.of("https://a\u001b[2J\nb\u202ec\u009bd"));

    assertThat(print(0, terminal -> terminal.printTable(table, "")))
        .isEqualTo("url\nhttps://a [2J b c d\n");
  }

  @Test
  void aPipeGetsEverything() {
    assertThat(changes(0)).contains("wait for the first review", TITLE, URL).hasLineCount(2);
  }

  @Test
  void aNarrowTerminalWrapsLabelsShortensTitlesAndNamesWhatItOmits() {
    assertThat(changes(60))
        .isEqualTo(
            """
            change               wait for  title
                                the first
                                   review
            acme/payments#47  23 h 14 min  Mask personal data in the lo…
            No room for: url. Add '| less -S' to see all.
            """);
  }

  @Test
  void atAnyWidthTheLinesFitAndNoKeyOrNumberIsCut() {
    for (int width = 30; width < 200; width++) {
      String text = changes(width);

      assertThat(text.lines().mapToInt(String::length).max().orElseThrow())
          .isLessThanOrEqualTo(width);
      assertThat(text).contains("acme/payments#47", "23 h 14 min");
      assertThat(text.contains(URL)).as(text).isNotEqualTo(text.contains("No room"));
    }
  }

  @Test
  void aParagraphWrapsBelowItsLastColumn() {
    assertThat(print(24, terminal -> terminal.printLine("runs  Completed attempts of workflows")))
        .isEqualTo("runs  Completed attempts\n      of workflows\n");
  }

  @Test
  void aDurationStaysOnOneLine() {
    assertThat(TextTable.wrap("instead of 1 d 2 h to go live", 15))
        .containsExactly("instead of", "1 d 2 h to go", "live");
  }

  private static String changes(int width) {
    TextTable table =
        new TextTable()
            .add(Column.text("change"), Stream.of("acme/payments#47"))
            .add(Column.number("wait for the first review"), Stream.of("23 h 14 min"))
            .add(Column.text("title"), Stream.of(TITLE))
            .add(Column.text("url"), Stream.of(URL));
    return print(width, terminal -> terminal.printTable(table, ""));
  }

  private static String print(int width, Consumer<Terminal> output) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    output.accept(new Terminal(out, out, false, width));
    return bytes.toString(UTF_8);
  }
}
