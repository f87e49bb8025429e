package dev.hookline.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.ControlCharacters;
import java.io.PrintStream;
import java.util.List;

/**
 * Writes a command's output. With {@code --json} the result is one object on the last line of
 * stdout and everything else goes to stderr; without it the human-readable text is on stdout. Any
 * text may come from a payload, so control characters are escaped.
 */
public final class Terminal {

  private final PrintStream out;
  private final PrintStream err;
  private final boolean json;
  private final int width;

  /** Creates a terminal for text or for JSON. A width below 1 is unlimited, as for a pipe. */
  public Terminal(PrintStream out, PrintStream err, boolean json, int width) {
    this.width = width > 0 ? width : Integer.MAX_VALUE;
    this.out = out;
    this.err = err;
    this.json = json;
  }

  /** Prints text to stdout, or to stderr with {@code --json}. It is not wrapped. */
  public void print(String line) {
    (json ? err : out).println(ControlCharacters.escape(line));
  }

  /**
   * Prints a paragraph without its own line breaks, wrapped to the width. Further lines start below
   * the last of the columns that two spaces separate. Use {@link #print} for a command to copy.
   */
  public void printLine(String text) {
    String line = ControlCharacters.toOneLine(text);
    int gap = line.lastIndexOf("  ", width / 2 + 4);
    int indent = gap < 0 ? 0 : gap + 2;
    List<String> lines = TextTable.wrap(line.substring(indent), width - indent);
    print(line.substring(0, indent) + String.join("\n" + " ".repeat(indent), lines));
  }

  /** Prints a table that fits the width, or a text if the table has no rows. */
  public void printTable(TextTable table, String ifEmpty) {
    if (table.isEmpty()) {
      print(ifEmpty);
      return;
    }
    List<String> omitted = table.fit(width);
    table.lines().forEach(this::print);
    if (!omitted.isEmpty()) {
      printLine("No room for: " + String.join(", ", omitted) + ". Add '| less -S' to see all.");
    }
  }

  /** Prints a progress message or a warning to stderr. */
  public void log(String line) {
    err.println("hookline: " + ControlCharacters.escape(line));
  }

  /** Prints the JSON result, only with {@code --json}. Call it last. */
  public void result(JsonNode object) {
    if (json) {
      out.println(ControlCharacters.escape(object.toString()));
      out.flush();
    }
  }

  /**
   * Starts reporting the progress of an operation after two seconds. The caller closes it.
   *
   * @param operation such as {@code starting}
   */
  public Progress progress(String operation) {
    return new Progress(operation, this::log);
  }
}
