package dev.hookline.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Reader;
import java.util.regex.Pattern;

/**
 * Makes untrusted text, such as a payload, safe to print by replacing or escaping the characters
 * that could control a terminal or reorder a line. These are the C0 and C1 controls, DEL, and
 * Unicode's bidirectional controls and line and paragraph separators.
 */
public final class ControlCharacters {
  private static final String ALL =
      "\\p{Cc}\\x{61C}\\x{200E}\\x{200F}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}";
  private static final Pattern RUN = Pattern.compile("[" + ALL + "]+");
  private static final Pattern EXCEPT_LAYOUT = Pattern.compile("[[" + ALL + "]&&[^\\n\\t]]");

  private ControlCharacters() {}

  /** Replaces each run of control characters, including line breaks, with one space. */
  public static String toOneLine(String text) {
    return RUN.matcher(text).replaceAll(" ");
  }

  /**
   * Escapes all control characters except line feeds and tabs. It uses JSON's escape syntax, so a
   * JSON document has the same value afterwards.
   */
  public static String escape(String text) {
    return EXCEPT_LAYOUT
        .matcher(text)
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }

  /**
   * Copies UTF-8 text as it arrives, and {@linkplain #escape escapes} its control characters.
   *
   * @return whether a character was escaped, or a byte that is not valid UTF-8 was replaced
   */
  public static boolean copyEscaped(InputStream in, PrintStream out) throws IOException {
    Reader reader = new InputStreamReader(in, UTF_8);
    char[] buffer = new char[8192];
    boolean changed = false;
    for (int length = reader.read(buffer); length >= 0; length = reader.read(buffer)) {
      String text = new String(buffer, 0, length);
      String escaped = escape(text);
      changed |= !escaped.equals(text) || text.indexOf(0xFFFD) >= 0;
      out.print(escaped);
      out.flush();
    }
    return changed;
  }
}
