package dev.hookline.config;

import java.io.StringReader;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;

/**
 * Refuses the spaces and quotes that word processors and web pages put into YAML. The parser takes
 * them for letters, so that a path in typographic quotes would silently match nothing.
 */
final class Typography {
  private static final Pattern LOOKALIKE =
      Pattern.compile(
          "(?<space>[\\p{Zs}\\u200B\\u2060\\uFEFF&&[^ ]])|(?:^|[.\\[]|: )[\\p{Pi}\\p{Pf}„‚]");

  private Typography() {}

  /** Throws a {@link SettingException} for such a character outside quotes and comments. */
  static void check(String yaml) {
    if (yaml.chars().allMatch(c -> c < 128)) {
      return;
    }
    try {
      for (Event event : new Yaml().parse(new StringReader(yaml))) {
        if (event instanceof ScalarEvent scalar && scalar.isPlain()) {
          check(scalar.getValue(), scalar.getStartMark().getLine());
        }
      }
    } catch (MarkedYAMLException e) {
      // The parser may stop some lines after the cause.
      List<String> lines = yaml.lines().limit(e.getProblemMark().getLine() + 1L).toList();
      for (int index = 0; index < lines.size(); index++) {
        check(lines.get(index).replaceFirst("[#\"'].*", ""), index);
      }
    } catch (YAMLException e) {
      // YamlTree reports it.
    }
  }

  private static void check(String text, int lineIndex) {
    Matcher found = LOOKALIKE.matcher(text);
    if (found.find()) {
      String problem =
          found.group("space") == null
              ? "has a typographic quote (U+%04X); type \" instead"
              : "has a no-break or other special space (U+%04X); type a plain space instead";
      throw new SettingException(
          "line " + (lineIndex + 1),
          problem.formatted(text.codePointAt(found.end() - 1))
              + ", or put the value in straight quotes if the character belongs to it");
    }
  }
}
