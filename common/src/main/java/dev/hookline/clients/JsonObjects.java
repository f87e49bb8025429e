package dev.hookline.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

public final class JsonObjects {
  private JsonObjects() {}

  /**
   * Builds an object from alternating field names and values. Numbers are truncated to {@code
   * long}, and Jackson's {@code MissingNode} becomes a JSON null.
   */
  public static ObjectNode object(@Nullable Object... fields) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < fields.length; i += 2) {
      object.set((String) fields[i], value(fields[i + 1]));
    }
    return object;
  }

  private static JsonNode value(@Nullable Object value) {
    JsonNodeFactory json = JsonNodeFactory.instance;
    if (value instanceof JsonNode node) {
      return node.isMissingNode() ? json.nullNode() : node;
    } else if (value instanceof Collection<?> items) {
      return json.arrayNode().addAll(items.stream().map(JsonObjects::value).toList());
    } else if (value instanceof Number number) {
      return json.numberNode(number.longValue());
    } else if (value instanceof Boolean flag) {
      return json.booleanNode(flag);
    }
    return value == null ? json.nullNode() : json.textNode(value.toString());
  }
}
