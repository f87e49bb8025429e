package dev.hookline.tables.typed;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Writes the values of a {@link TypedTableFile}, and reads what drafts know of the senders. */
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

  static <T> T readResource(String name, TypeReference<T> type) {
    try (InputStream in = YamlText.class.getResourceAsStream(name)) {
      return new YAMLMapper().readValue(in, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
