package dev.hookline.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.config.SettingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The JSON template of a message body, whose strings may contain placeholders such as <code>{name}
 * </code>. Values are substituted in the parsed tree, so they cannot change its structure.
 */
public final class BodyTemplate {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final List<String> BUILT_IN =
      List.of("slack", "pagerduty", "jira-comment", "comment", "json");

  private final JsonNode json;

  private BodyTemplate(JsonNode json) {
    this.json = json;
  }

  /**
   * Loads a built-in template, or a template file from the directory.
   *
   * @param setting the name of the setting, for error messages
   * @throws SettingException if the template is missing or not JSON
   */
  public static BodyTemplate load(String setting, String name, Path directory) {
    try (InputStream in =
        BUILT_IN.contains(name)
            ? BodyTemplate.class.getResourceAsStream("/templates/" + name + ".json")
            : Files.newInputStream(directory.resolve(name))) {
      return new BodyTemplate(JSON.readValue(in, JsonNode.class));
    } catch (JsonProcessingException e) {
      throw new SettingException(setting, name + " is not JSON: " + e.getMessage());
    } catch (IOException e) {
      throw new SettingException(
          setting,
          "must be "
              + String.join(", ", BUILT_IN)
              + ", or a JSON file in "
              + directory
              + "; got '"
              + name
              + "'");
    }
  }

  List<String> placeholders() {
    return placeholdersIn(json.toString());
  }

  static List<String> placeholdersIn(String text) {
    return PLACEHOLDER.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /**
   * Replaces the placeholders in a text. NULL becomes an empty string, and an array becomes a
   * comma-separated list.
   *
   * @param escape receives a placeholder's name and its value, and returns the escaped value
   */
  static String fill(String text, JsonNode values, BinaryOperator<String> escape) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    escape.apply(found.group(1), plain(values.path(found.group(1))))));
  }

  private static String plain(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().map(BodyTemplate::plain).collect(Collectors.joining(", "));
    }
    return value.isObject() ? value.toString() : value.asText("");
  }

  /**
   * Renders the body. A string that consists of a single placeholder is replaced by the value with
   * its JSON type, such as a number or an object.
   */
  byte[] render(JsonNode values) {
    return filled(json, values).toString().getBytes(UTF_8);
  }

  private static JsonNode filled(JsonNode node, JsonNode values) {
    if (node.isObject()) {
      ObjectNode object = JSON.createObjectNode();
      node.forEachEntry((name, value) -> object.set(name, filled(value, values)));
      return object;
    }
    if (node.isArray()) {
      return JSON.createArrayNode()
          .addAll(node.valueStream().map(value -> filled(value, values)).toList());
    }
    if (!node.isTextual()) {
      return node;
    }
    Matcher whole = PLACEHOLDER.matcher(node.asText());
    return whole.matches()
        ? values.path(whole.group(1))
        : TextNode.valueOf(fill(node.asText(), values, (name, text) -> text));
  }
}
