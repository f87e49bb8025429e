package dev.hookline.maintenance.erasure;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies a function to a value, or to each of its strings if the value is JSON. */
final class JsonStrings {

  /**
   * A strict parser that rejects any document whose tree would lose content, such as duplicate
   * keys. Such a document is treated as plain text.
   */
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  /**
   * The fields for which an item of Jira's changelog holds users in its {@link #CHANGED_VALUES}.
   */
  private static final Set<String> USER_FIELDS = Set.of("assignee", "reporter");

  private static final Set<String> CHANGED_VALUES = Set.of("from", "fromString", "to", "toString");

  /**
   * Maps a string to its replacement. The string's {@link FieldRole} is computed only on demand.
   */
  interface Replacer extends BiFunction<String, Supplier<FieldRole>, String> {}

  private final Replacer replacer;
  private final boolean withNumbers;
  private final List<String> path = new ArrayList<>();

  private JsonStrings(Replacer replacer, boolean withNumbers) {
    this.withNumbers = withNumbers;
    this.replacer = replacer;
  }

  /**
   * Applies the replacer to a plain text, or to each string of a JSON document. The document keeps
   * its formatting unless a string changes.
   */
  static String replace(String value, Supplier<FieldRole> role, Replacer replacer) {
    return replace(value, role, replacer, /* withNumbers= */ false);
  }

  /**
   * Applies the replacer to a text or to each string of a JSON document, and with {@code
   * withNumbers} also to each number. A number that is replaced becomes a string.
   */
  static String replace(
      String value, Supplier<FieldRole> role, Replacer replacer, boolean withNumbers) {
    JsonNode document = parse(value);
    if (!document.isContainerNode()) {
      return replacer.apply(value, role);
    }
    JsonNode replaced = new JsonStrings(replacer, withNumbers).replaceIn(document, null);
    return replaced.equals(document) ? value : replaced.toString();
  }

  /** Parses a JSON object or array. Returns a missing node for any other text. */
  static JsonNode parse(String text) {
    try {
      return DecodedText.looksLikeJson(text) ? JSON.readTree(text) : JSON.missingNode();
    } catch (JsonProcessingException | NumberFormatException e) {
      return JSON.missingNode();
    }
  }

  /**
   * Returns whether a JSON object describes a GitHub organisation, whose login is not a person's.
   */
  static boolean isOrganisation(String key, JsonNode object) {
    return key.equals("organization") || object.path("type").asText().equals("Organization");
  }

  /** Replaces the strings of a node. Without a {@code knownRole}, their path decides their role. */
  private JsonNode replaceIn(JsonNode node, @Nullable FieldRole knownRole) {
    if (node.isTextual() || (withNumbers && node.isNumber())) {
      Supplier<FieldRole> role = () -> knownRole != null ? knownRole : FieldRole.ofJsonValue(path);
      // A string can hold JSON itself, such as the payload of a deployment.
      String replaced = replace(node.asText(), role, replacer, withNumbers);
      return replaced.equals(node.asText()) ? node : TextNode.valueOf(replaced);
    } else if (node.isArray()) {
      return JSON.createArrayNode()
          .addAll(node.valueStream().map(element -> replaceIn(element, knownRole)).toList());
    }
    return node.isObject() ? replaceProperties(node) : node;
  }

  /**
   * Returns the role of a JSON key. If {@code withNumbers} is set, a key without letters, such as a
   * phone number, is treated as text that can be erased.
   */
  private FieldRole roleOfKey(String key) {
    FieldRole role = FieldRole.ofJsonKeys(path);
    boolean isData = withNumbers && key.chars().noneMatch(Character::isLetter);
    return isData && role == FieldRole.RESERVED ? FieldRole.TEXT : role;
  }

  private JsonNode replaceProperties(JsonNode object) {
    boolean isOrganisation =
        isOrganisation(path.isEmpty() ? "" : path.get(path.size() - 1), object);
    boolean isChangeOfUser =
        USER_FIELDS.contains(object.path("fieldId").asText(object.path("field").asText()));
    ObjectNode replaced = JSON.createObjectNode();
    for (Map.Entry<String, JsonNode> property : object.properties()) {
      String key = replacer.apply(property.getKey(), () -> roleOfKey(property.getKey()));
      path.add(property.getKey());
      FieldRole role = isOrganisation ? FieldRole.RESERVED : null;
      if (isChangeOfUser && CHANGED_VALUES.contains(property.getKey())) {
        role = FieldRole.PERSON;
      }
      replaced.set(key, replaceIn(property.getValue(), role));
      path.remove(path.size() - 1);
    }
    return replaced;
  }
}
