package dev.hookline.tables.typed;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;

/** Writes the values of a {@link TypedTableFile}. */
final class YamlText {

  private YamlText() {}

  /** Returns a text as a YAML value that is also valid within braces and brackets. */
  static String quote(String text) {
    boolean isPlain = text.matches("\\w[\\w./*-]*") && !text.equalsIgnoreCase("null");
    return isPlain ? text : TextNode.valueOf(text.replace("${", "$${")).toString();
  }

  static String list(List<String> texts) {
    return texts.stream().map(YamlText::quote).toList().toString();
  }
}
