package dev.hookline.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.ControlCharacters;
import java.io.PrintStream;

/**
 * Writes a command's output. With {@code --json} the result is one object on the last line of
 * stdout and everything else goes to stderr; without it the human-readable text is on stdout. Any
 * text may come from a payload, so control characters are escaped.
 */
public final class Terminal {

  private final PrintStream out;
  private final PrintStream err;
  private final boolean json;

  /** Creates a terminal that prints results as text or as JSON. */
  public Terminal(PrintStream out, PrintStream err, boolean json) {
    this.out = out;
    this.err = err;
    this.json = json;
  }

  /** Prints text to stdout, or to stderr with {@code --json}. */
  public void print(String line) {
    (json ? err : out).println(ControlCharacters.escape(line));
  }

  /** Like {@link #print}, for stored text that must stay on one line. */
  public void printLine(String text) {
    print(ControlCharacters.toOneLine(text));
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
