package dev.hookline.reconciler.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/**
 * Reads fields of a provider's JSON response. Except for {@link #isBefore}, the methods throw a
 * permanent {@link ApiException} if the value is missing or invalid.
 */
public final class ApiFields {
  private static final Pattern OFFSET_WITHOUT_COLON = Pattern.compile("([+-]\\d\\d)(\\d\\d)$");

  private ApiFields() {}

  /** Returns the text or number at a JSON pointer. */
  public static String text(JsonNode node, String pointer) {
    String text = node.at(pointer).asText("");
    if (text.isEmpty()) {
      throw ApiException.permanent("a response lacks the field " + pointer);
    }
    return text;
  }

  /** Returns the id at a JSON pointer, written as a number or as text. */
  public static long id(JsonNode node, String pointer) {
    long id = node.at(pointer).asLong();
    if (id <= 0) {
      throw ApiException.permanent("a response has no id in the field " + pointer);
    }
    return id;
  }

  /**
   * Returns the time at a JSON pointer, in ISO 8601. The offset may lack its colon, as in Jira's
   * {@code +0100}.
   */
  public static Instant time(JsonNode node, String pointer) {
    try {
      return OffsetDateTime.parse(
              OFFSET_WITHOUT_COLON.matcher(text(node, pointer)).replaceFirst("$1:$2"))
          .toInstant();
    } catch (DateTimeParseException e) {
      throw ApiException.permanent("a response has no time in the field " + pointer);
    }
  }

  /**
   * Returns whether the time at a JSON pointer is before {@code limit}. A missing or invalid time
   * gives false, so that one bad item does not stop a caller that reads a newest-first list until
   * the limit.
   */
  public static boolean isBefore(JsonNode node, String pointer, Instant limit) {
    try {
      return time(node, pointer).isBefore(limit);
    } catch (ApiException e) {
      return false;
    }
  }

  /** Returns a deep copy of a node, which must be a JSON object. */
  public static ObjectNode copy(JsonNode node) {
    if (node instanceof ObjectNode object) {
      return object.deepCopy();
    }
    throw ApiException.permanent("a response has " + node.getNodeType() + " instead of an object");
  }
}
