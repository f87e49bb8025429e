package dev.hookline.maintenance.erasure;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hookline.contract.JsonBody;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a function to a value, or to each of its strings if the value is JSON. It streams the
 * JSON, because the tree of a large payload can need fifty times the payload's size.
 */
final class JsonStrings {

  private static final ObjectMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(JsonBody.LIMITS)
                  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /**
   * The fields for which an item of Jira's changelog holds users in its {@link #CHANGED_VALUES}.
   */
  private static final Set<String> USER_FIELDS = Set.of("assignee", "reporter");

  private static final Set<String> KIND_FIELDS = Set.of("type", "field", "fieldId");
  private static final Set<String> CHANGED_VALUES = Set.of("from", "fromString", "to", "toString");

  /**
   * Maps a string to its replacement. The string's {@link FieldRole} is computed only on demand.
   */
  interface Replacer extends BiFunction<String, Supplier<FieldRole>, String> {}

  private final Replacer replacer;
  private final boolean withNumbers;
  private final List<String> path = new ArrayList<>();

  /**
   * Which objects are organisations, and which are changes of a user, in the order of their start.
   */
  private final BitSet organisations = new BitSet();

  private final BitSet changesOfUser = new BitSet();
  private int objects;
  private boolean isChanged;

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
    JsonStrings strings = new JsonStrings(replacer, withNumbers);
    return DecodedText.looksLikeJson(value) && strings.classifyObjects(value)
        ? strings.replaceIn(value)
        : replacer.apply(value, role);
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
    return isOrganisation(key, object.path("type").asText());
  }

  private static boolean isOrganisation(String key, String type) {
    return key.equals("organization") || type.equals("Organization");
  }

  /**
   * Notes what kind each object is, because the field that tells may come last. Returns false if
   * the text is not one JSON object or array.
   */
  private boolean classifyObjects(String json) {
    try (JsonParser in = JSON.createParser(json)) {
      if (!in.nextToken().isStructStart()) {
        return false;
      }
      classify(in, "");
      return in.nextToken() == null;
    } catch (IOException | NumberFormatException e) {
      return false;
    }
  }

  private void classify(JsonParser in, String key) throws IOException {
    if (in.hasToken(JsonToken.START_ARRAY)) {
      while (in.nextToken() != JsonToken.END_ARRAY) {
        classify(in, key);
      }
    } else if (in.hasToken(JsonToken.START_OBJECT)) {
      int object = objects++;
      Map<String, String> kind = new HashMap<>();
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        if (in.nextToken() == JsonToken.VALUE_STRING && KIND_FIELDS.contains(name)) {
          kind.put(name, in.getText());
        }
        classify(in, name);
      }
      organisations.set(object, isOrganisation(key, kind.getOrDefault("type", "")));
      changesOfUser.set(
          object,
          USER_FIELDS.contains(kind.getOrDefault("fieldId", kind.getOrDefault("field", ""))));
    } else if (in.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      in.getDecimalValue(); // fails if the exponent is out of range
    }
  }

  private String replaceIn(String json) {
    objects = 0;
    StringWriter replaced = new StringWriter(json.length());
    try (JsonParser in = JSON.createParser(json);
        JsonGenerator out = JSON.createGenerator(replaced)) {
      in.nextToken();
      replaceValue(in, out, null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return isChanged ? replaced.toString() : json;
  }

  /** Copies a value. Without a {@code knownRole}, the path of a string decides its role. */
  private void replaceValue(JsonParser in, JsonGenerator out, @Nullable FieldRole knownRole)
      throws IOException {
    JsonToken token = in.currentToken();
    if (token == JsonToken.START_OBJECT) {
      replaceProperties(in, out);
    } else if (token == JsonToken.START_ARRAY) {
      out.writeStartArray();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        replaceValue(in, out, knownRole);
      }
      out.writeEndArray();
    } else if (token == JsonToken.VALUE_STRING || (withNumbers && token.isNumeric())) {
      String text =
          token == JsonToken.VALUE_NUMBER_FLOAT ? in.getDecimalValue().toString() : in.getText();
      Supplier<FieldRole> role = () -> knownRole != null ? knownRole : FieldRole.ofJsonValue(path);
      // A string can hold JSON itself, such as the payload of a deployment.
      String replaced = replace(text, role, replacer, withNumbers);
      if (replaced.equals(text)) {
        out.copyCurrentEventExact(in);
      } else {
        isChanged = true;
        out.writeString(replaced);
      }
    } else {
      out.copyCurrentEventExact(in);
    }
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

  private void replaceProperties(JsonParser in, JsonGenerator out) throws IOException {
    int object = objects++;
    out.writeStartObject();
    while (in.nextToken() != JsonToken.END_OBJECT) {
      String key = in.currentName();
      String replaced = replacer.apply(key, () -> roleOfKey(key));
      isChanged |= !replaced.equals(key);
      out.writeFieldName(replaced);
      FieldRole role = organisations.get(object) ? FieldRole.RESERVED : null;
      if (changesOfUser.get(object) && CHANGED_VALUES.contains(key)) {
        role = FieldRole.PERSON;
      }
      path.add(key);
      in.nextToken();
      replaceValue(in, out, role);
      path.remove(path.size() - 1);
    }
    out.writeEndObject();
  }
}
