package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Formats JSON as one line of YAML, with quotes only where needed. */
public final class InlineYaml {

  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?i:null|true|false)$)[A-Za-z][\\w./@-]*+(:[\\w./@-]++)*+( [\\w./@-]++)*+");

  /** Matches invisible characters that JSON leaves unescaped, but that YAML may reject or fold. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

  private InlineYaml() {}

  /** Formats a string, or an array or object of strings. */
  static String of(JsonNode node) {
    List<String> parts = new ArrayList<>();
    if (node.isArray()) {
      node.forEach(element -> parts.add(of(element)));
      return "[" + String.join(", ", parts) + "]";
    }
    if (node.isObject()) {
      node.properties().forEach(field -> parts.add(field.getKey() + ": " + of(field.getValue())));
      return "{" + String.join(", ", parts) + "}";
    }
    return of(node.asText());
  }

  /** Formats any string so that a YAML parser reads it back unchanged. */
  public static String of(String text) {
    return PLAIN.matcher(text).matches()
        ? text
        : INVISIBLE
            .matcher(TextNode.valueOf(text).toString())
            .replaceAll(found -> escape(found.group().codePointAt(0)));
  }

  private static String escape(int codePoint) {
    return Character.isBmpCodePoint(codePoint)
        ? "\\\\u%04x".formatted(codePoint)
        : "\\\\U%08x".formatted(codePoint);
  }
}
