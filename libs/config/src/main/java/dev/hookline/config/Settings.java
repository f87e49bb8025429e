package dev.hookline.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Loads a YAML file into a record. Each record component is a setting, and {@link Setting} declares
 * its default and limits. A setting is a {@link ValueType}, a Path, another record, or an Optional,
 * List or string-keyed Map of these.
 *
 * <p>Unknown keys are rejected, because a typo would otherwise silently leave a default in force.
 */
public final class Settings {

  private static final YAMLFactory YAML =
      YAMLFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private Settings() {}

  /**
   * Loads and validates a file. Paths in it are relative to its directory.
   *
   * @param environment the variables that references read
   * @throws SettingException with the file, the setting, the error and the fix; never with a secret
   */
  public static <T extends Record> T load(
      Path file, Class<T> type, Map<String, String> environment) {
    return load(file, "", type, environment).orElseThrow();
  }

  /**
   * Loads one section of a file. Only the variables that this section references must be set.
   *
   * @param section its path, such as {@code organisations.acme}
   * @return empty if the file has no such section
   * @throws SettingException if the section is invalid
   */
  public static <T extends Record> Optional<T> load(
      Path file, String section, Class<T> type, Map<String, String> environment) {
    String yaml = SettingFile.read("", file);
    References references = new References(file.toAbsolutePath().getParent(), environment);
    try {
      Object node = tree(yaml);
      for (String name : section.isEmpty() ? new String[0] : section.split("\\.")) {
        node = node instanceof Map<?, ?> map ? map.get(name) : null;
      }
      return Optional.ofNullable(node)
          .map(found -> type.cast(new Binder(references).record(section, type, found)));
    } catch (SettingException e) {
      throw e.withFile(file);
    }
  }

  /**
   * Loads the top-level keys that a record has, from a file that also has other keys.
   *
   * @throws SettingException if one of the record's settings is invalid
   */
  public static <T extends Record> T loadPart(
      Path file, Class<T> type, Map<String, String> environment) {
    References references = new References(file.toAbsolutePath().getParent(), environment);
    List<String> keys =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
    return read(
        file,
        values -> {
          values.keySet().retainAll(keys);
          return type.cast(new Binder(references).record("", type, values));
        });
  }

  /**
   * Loads a file whose keys the caller validates. References are not resolved.
   *
   * @param reader gets maps, lists and strings; a key without a value has an empty string
   * @throws SettingException with the file, if it is no YAML mapping or the reader throws an {@link
   *     IllegalArgumentException}
   */
  public static <T> T read(Path file, Function<Map<String, Object>, T> reader) {
    String yaml = SettingFile.read("", file);
    try {
      if (!(tree(yaml) instanceof Map<?, ?> tree)) {
        throw new SettingException("", "has no keys; write lines such as 'key: value'");
      }
      Map<String, Object> values = new LinkedHashMap<>();
      tree.forEach((key, value) -> values.put(key.toString(), value));
      return reader.apply(values);
    } catch (IllegalArgumentException e) {
      throw new SettingException(file.toString(), String.valueOf(e.getMessage()));
    }
  }

  /**
   * Creates settings without a file.
   *
   * @param values strings, lists and maps as in a file; missing settings get their defaults
   * @throws SettingException if a value is invalid
   */
  public static <T extends Record> T of(Class<T> type, Map<String, ?> values) {
    return type.cast(new Binder(new References(Path.of(""), Map.of())).record("", type, values));
  }

  /** Parses YAML into maps, lists and strings. */
  private static Object tree(String yaml) {
    try (YAMLParser parser = YAML.createParser(yaml)) {
      Object tree = parser.nextToken() == null ? Binder.NOT_SET : node("", parser);
      if (parser.nextToken() != null) {
        throw new SettingException("", "holds a second document after '---'; remove it");
      }
      return tree;
    } catch (JsonProcessingException e) {
      throw syntaxError(e);
    } catch (IOException e) {
      throw new IllegalStateException("failed to read from a string", e);
    }
  }

  /** Omits the parser's full message, because it quotes the file, which may hold secrets. */
  private static SettingException syntaxError(JsonProcessingException e) {
    if (e.getCause() instanceof MarkedYAMLException marked) {
      return new SettingException(
          "line " + (marked.getProblemMark().getLine() + 1),
          "is not valid YAML: " + marked.getProblem());
    }
    return new SettingException(
        e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr(),
        "cannot be used: " + e.getOriginalMessage().lines().findFirst().orElse(""));
  }

  /** Keeps scalars as strings, so that YAML does not convert {@code 0123} or {@code no}. */
  private static Object node(String path, YAMLParser parser) throws IOException {
    if (parser.isCurrentAlias()) {
      throw new SettingException(
          path, "is a YAML alias; write the value itself, in quotes if it starts with '*'");
    }
    return switch (parser.currentToken()) {
      case START_OBJECT -> section(path, parser);
      case START_ARRAY -> list(path, parser);
      case VALUE_NULL -> Binder.NOT_SET;
      default -> parser.getText();
    };
  }

  private static Map<String, Object> section(String path, YAMLParser parser) throws IOException {
    Map<String, Object> section = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      section.put(name, node(Binder.child(path, name), parser));
    }
    return section;
  }

  private static List<Object> list(String path, YAMLParser parser) throws IOException {
    List<Object> list = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      list.add(node(path + "[" + list.size() + "]", parser));
    }
    return list;
  }
}
