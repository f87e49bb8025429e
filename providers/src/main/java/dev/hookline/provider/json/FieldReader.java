package dev.hookline.provider.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads selected fields of a body in one pass. Unselected and overlong strings are skipped without
 * allocation, so memory use does not grow with the body.
 */
public final class FieldReader {
  /** The maximum size of a string that is read, in raw bytes including escapes. */
  public static final int MAX_VALUE_BYTES = 4096;

  /**
   * The maximum length of an integer that is read. A 64-bit number has at most 20 characters, and
   * no id or time is longer.
   */
  private static final int MAX_INTEGER_LENGTH = 20;

  private static final int MAX_DECIMAL_LENGTH = 40;

  private final byte[] json;
  private final JsonParser parser;

  /** Null except in {@link #parse}. */
  private final @Nullable Map<String, Optional<String>> firstValues;

  private boolean isDecodable = true;

  private FieldReader(
      byte[] json, JsonParser parser, @Nullable Map<String, Optional<String>> firstValues) {
    this.firstValues = firstValues;
    this.json = json;
    this.parser = parser;
  }

  /**
   * Reads the selected fields of a whole body. If a name repeats, its last value counts.
   *
   * @throws MalformedBodyException if the body is not exactly one well-formed JSON object
   */
  public static Fields read(ContentType contentType, byte[] body, PathTree paths)
      throws MalformedBodyException {
    byte[] json = JsonBody.json(contentType, body);
    try (JsonParser parser = JsonBody.parser(ContentType.JSON, json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new MalformedBodyException("the JSON must be an object");
      }
      Fields fields = new Fields();
      new FieldReader(json, parser, null).readObject(paths.root(), fields);
      if (parser.nextToken() != null) {
        throw new MalformedBodyException("unexpected content after the JSON object");
      }
      return fields;
    } catch (MalformedBodyException e) {
      throw e;
    } catch (IOException e) {
      throw JsonBody.malformed(e);
    }
  }

  /**
   * Validates a delivery's body and reads its selected fields, in one pass. It accepts the same
   * bodies as {@link JsonBody#validate}, whose errors it also has, because they are meant for the
   * sender.
   */
  public static ParsedBody parse(ContentType contentType, byte[] body, PathTree paths)
      throws MalformedBodyException {
    return JsonBody.read(
        contentType,
        body,
        (json, parser) -> {
          Fields fields = new Fields();
          FieldReader reader = new FieldReader(json, parser, new HashMap<>());
          reader.readObject(paths.root(), fields);
          return new ParsedBody(
              contentType,
              json,
              fields,
              reader.firstValues,
              reader.isDecodable,
              Text.isClean(json));
        });
  }

  /**
   * Reads an object's selected fields. The recursion depth is limited by the selected paths,
   * however deeply the body is nested.
   */
  private void readObject(PathTree.Node node, Fields fields) throws IOException {
    while (next() == JsonToken.FIELD_NAME) {
      PathTree.Node child = node.child(parser.currentName());
      JsonToken token = next();
      if (child == null) {
        parser.skipChildren();
      } else {
        readValue(token, child, fields);
      }
    }
  }

  private void readValue(JsonToken token, PathTree.Node node, Fields fields) throws IOException {
    if (node.isSelected()) {
      if (firstValues != null
          && parser.getParsingContext().getNestingDepth() == (token.isStructStart() ? 2 : 1)) {
        firstValues.putIfAbsent(
            node.path(),
            token == JsonToken.VALUE_STRING
                ? Optional.of(isOverlong() ? "" : parser.getText())
                : Optional.empty());
      }
      JsonValue value = valueOf(token);
      int start =
          token.isStructStart() || value.kind() == JsonValue.Kind.OVERLONG
              ? (int) parser.currentTokenLocation().getByteOffset()
              : -1;
      fields.put(node.path(), value, start < 0 ? null : new RawJson(json, start));
    }
    if (token == JsonToken.START_OBJECT && node.hasChildren()) {
      readObject(node, fields);
    } else if (token == JsonToken.START_ARRAY && node.elements() != null) {
      readArray(node, fields);
    } else {
      parser.skipChildren();
    }
  }

  private void readArray(PathTree.Node node, Fields fields) throws IOException {
    for (JsonToken token = next(); token != JsonToken.END_ARRAY; token = next()) {
      if (token != JsonToken.START_OBJECT) {
        parser.skipChildren();
        continue;
      }
      Fields element = new Fields();
      readObject(node.elements().root(), element);
      if (node.accepts(element)) {
        fields.addElement(node.path(), element);
      }
    }
  }

  private JsonToken next() throws IOException {
    JsonToken token = parser.nextToken();
    if (token == null) {
      throw new MalformedBodyException("unexpected end of the JSON object");
    }
    return token;
  }

  private JsonValue valueOf(JsonToken token) throws IOException {
    return switch (token) {
      case VALUE_STRING ->
          isOverlong()
              ? new JsonValue(JsonValue.Kind.OVERLONG, "")
              : new JsonValue(JsonValue.Kind.STRING, string());
      case VALUE_NUMBER_INT ->
          new JsonValue(
              JsonValue.Kind.INTEGER,
              parser.getTextLength() > MAX_INTEGER_LENGTH ? "" : parser.getText());
      case VALUE_NUMBER_FLOAT ->
          new JsonValue(
              JsonValue.Kind.DECIMAL,
              parser.getTextLength() > MAX_DECIMAL_LENGTH ? "" : parser.getText());
      case VALUE_TRUE -> new JsonValue(JsonValue.Kind.TRUE, "");
      case VALUE_FALSE -> new JsonValue(JsonValue.Kind.FALSE, "");
      case START_OBJECT -> new JsonValue(JsonValue.Kind.OBJECT, "");
      case START_ARRAY -> new JsonValue(JsonValue.Kind.ARRAY, "");
      default -> new JsonValue(JsonValue.Kind.NULL, "");
    };
  }

  /**
   * Decodes the current string token from the raw bytes. Jackson's own decoding is avoided, because
   * it reads malformed UTF-8 such as {@code C1 81} as a valid character, which could make two
   * different ids equal.
   */
  private String string() throws IOException {
    int start = (int) parser.currentTokenLocation().getByteOffset();
    parser.finishToken();
    return new RawJson(json, start).text(MAX_VALUE_BYTES);
  }

  /**
   * Returns whether the current string is longer than {@link #MAX_VALUE_BYTES}. Searches the raw
   * bytes for the closing quote, because the parser would allocate the whole string to report its
   * length.
   */
  private boolean isOverlong() throws MalformedBodyException {
    long opening = parser.currentTokenLocation().getByteOffset();
    if (opening < 0) {
      return true;
    }
    int limit = (int) Math.min(json.length, opening + 1 + MAX_VALUE_BYTES + 1);
    boolean hasSurrogate = false;
    for (int i = (int) opening + 1; i < limit; i++) {
      if (json[i] == '"') {
        if (hasSurrogate) {
          throw new MalformedBodyException("not well-formed JSON near byte " + i);
        }
        return false;
      }
      // A string with an encoded surrogate cannot be read, and event ids depend on that. The
      // gateway must accept such a body whichever fields it reads, so it leaves the string unread.
      hasSurrogate |= json[i] == (byte) 0xED && i + 1 < limit && json[i + 1] >= (byte) 0xA0;
      if (hasSurrogate && firstValues != null) {
        isDecodable = false;
        return true;
      }
      i += json[i] == '\\' ? 1 : 0;
    }
    return true;
  }
}
