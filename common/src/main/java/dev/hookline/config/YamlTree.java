package dev.hookline.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * A YAML file as maps, lists and strings, with the line number of each value. It rejects aliases
 * and custom tags, because the parser would silently read {@code *-prod} as {@code -prod}, and
 * {@code !staging} as an empty value.
 */
final class YamlTree {

  private static final YAMLFactory YAML =
      YAMLFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  /** The start of YAML's own tags, such as {@code !!str}. */
  private static final String STANDARD_TAG = "tag:yaml.org,";

  private static final Pattern UNQUOTED_MARK = Pattern.compile("(^|[\\s\\[{,])[!*]");

  /** A comma within braces that is followed by neither a key nor the closing brace. */
  private static final Pattern STRAY_COMMA = Pattern.compile(" *,(?!\\s*([\\w\"'.-]+:|}))");

  private final Map<String, Integer> lineByPath = new HashMap<>();
  private final String yaml;
  private final Object root;

  /** Parses YAML text, and throws a {@link SettingException} if it is invalid. */
  YamlTree(String yaml) {
    this.yaml = yaml;
    Typography.check(yaml);
    try (YAMLParser parser = YAML.createParser(yaml)) {
      root = parser.nextToken() == null ? Binder.NOT_SET : node("", parser);
      if (parser.nextToken() != null) {
        throw new SettingException("", "holds a second document after '---'; remove it");
      }
    } catch (JsonProcessingException e) {
      throw syntaxError(e, yaml);
    } catch (IOException e) {
      throw new IllegalStateException("failed to read from a string", e);
    }
  }

  Object root() {
    return root;
  }

  /**
   * Returns the line that an error message is about, such as {@code line 12}. The message must
   * start with the path of a setting in this file; otherwise the result is empty.
   */
  String lineOf(String message) {
    return lineByPath.keySet().stream()
        .filter(path -> message.startsWith(path + " ") || message.startsWith(path + "."))
        .max(Comparator.comparingInt(String::length))
        .map(path -> "line " + lineByPath.get(path))
        .orElse("");
  }

  /**
   * Converts a parser error to a {@link SettingException}. It omits the parser's full message,
   * because that quotes the file, which may hold secrets.
   */
  private static SettingException syntaxError(JsonProcessingException e, String yaml) {
    if (e.getCause() instanceof MarkedYAMLException marked) {
      int index = marked.getProblemMark().getLine();
      String line = yaml.lines().skip(index).findFirst().orElse("");
      String advice =
          UNQUOTED_MARK.matcher(line).find()
              ? "; put a value in quotes if it starts with '!' or '*'"
              : "";
      return SettingException.malformed(
          "line " + (index + 1), "is not valid YAML: " + marked.getProblem() + advice);
    }
    return new SettingException(
        e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr(),
        "cannot be used: " + e.getOriginalMessage().lines().findFirst().orElse(""));
  }

  /**
   * Parses one node. Scalars stay strings, so that values such as {@code 0123} and {@code no} are
   * not converted to a number or a boolean.
   */
  private Object node(String path, YAMLParser parser) throws IOException {
    int line = parser.currentTokenLocation().getLineNr();
    lineByPath.putIfAbsent(path, line);
    if (parser.isCurrentAlias()) {
      throw new SettingException(
          path,
          "is a YAML alias in line %d; write the value itself, in quotes if it starts with '*'"
              .formatted(line));
    }
    String tag = parser.getTypeId();
    if (tag != null && !tag.startsWith(STANDARD_TAG)) {
      throw new SettingException(
          path,
          "is a YAML tag in line %d; put a value in quotes if it starts with '!'".formatted(line));
    }
    return switch (parser.currentToken()) {
      case START_OBJECT -> section(path, parser);
      case START_ARRAY -> list(path, parser);
      case VALUE_NULL -> Binder.NOT_SET;
      default -> parser.getText();
    };
  }

  private Map<String, Object> section(String path, YAMLParser parser) throws IOException {
    Map<String, Object> section = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      String childPath = Binder.child(path, name);
      lineByPath.put(childPath, parser.currentTokenLocation().getLineNr());
      parser.nextToken();
      Object value = node(childPath, parser);
      if (value instanceof String text && isCutAtComma(text, parser)) {
        throw new SettingException(
            childPath,
            "is cut off at a comma in line %d, because within braces a comma ends a YAML value; put the whole value in double quotes"
                .formatted(lineByPath.get(childPath)));
      }
      section.put(name, value);
    }
    return section;
  }

  /** Returns whether the value just read is only the start of one such as {@code f(a, b)}. */
  private boolean isCutAtComma(String value, YAMLParser parser) {
    if (value.chars().filter(c -> c == '(').count()
        <= value.chars().filter(c -> c == ')').count()) {
      return false;
    }
    int end = yaml.offsetByCodePoints(0, (int) parser.currentLocation().getCharOffset());
    boolean isUnquoted = yaml.startsWith(value, end - value.length());
    return isUnquoted && STRAY_COMMA.matcher(yaml).region(end, yaml.length()).lookingAt();
  }

  private List<Object> list(String path, YAMLParser parser) throws IOException {
    List<Object> list = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      list.add(node(path + "[" + list.size() + "]", parser));
    }
    return list;
  }
}
