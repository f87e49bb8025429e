package dev.hookline.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Formats JSON as one line of YAML, with quotes only where needed. */
final class YamlText {

  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i:null|true|false)$)[A-Za-z][\\w./@-]*(:?[\\w./@-]+)*( [\\w./@-]+)*");

  private YamlText() {}

  /** Writes a text, or an array or object of them. */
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

  static String of(String text) {
    return PLAIN.matcher(text).matches() ? text : TextNode.valueOf(text).toString();
  }
}
