package dev.hookline.provider.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The values that {@link FieldReader} read from a body, by path. A value of the wrong type is
 * converted if that is safe, such as a quoted number. Otherwise it counts as absent. No method
 * throws.
 */
public final class Fields {

  /** The maximum number of elements kept per array. */
  static final int MAX_ELEMENTS = 256;

  private static final int MAX_DIGITS = 19;

  private final Map<String, JsonValue> values = new HashMap<>();
  private final Map<String, List<Fields>> elements = new HashMap<>();

  Fields() {}

  void put(String path, JsonValue value) {
    values.put(path, value);
  }

  void addElement(String array, Fields element) {
    List<Fields> list = elements.computeIfAbsent(array, key -> new ArrayList<>());
    if (list.size() < MAX_ELEMENTS) {
      list.add(element);
    }
  }

  /** Returns the value at a path, or {@link JsonValue#ABSENT}. */
  public JsonValue value(String path) {
    return values.getOrDefault(path, JsonValue.ABSENT);
  }

  /** Returns the kind of the value at a path. */
  public JsonValue.Kind kind(String path) {
    return value(path).kind();
  }

  /** Returns a {@linkplain Text#clean cleaned} string; empty if the value is not a string. */
  public String string(String path) {
    JsonValue value = value(path);
    return value.kind() == JsonValue.Kind.STRING ? value.text() : "";
  }

  /** Returns a string or integer id as text; empty for other values. */
  public String id(String path) {
    return value(path).text();
  }

  /** Returns a non-negative number, read from an integer or a string of digits. */
  public OptionalLong number(String path) {
    String text = value(path).text();
    if (text.isEmpty() || text.length() > MAX_DIGITS) {
      return OptionalLong.empty();
    }
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return OptionalLong.empty();
      }
    }
    try {
      return OptionalLong.of(Long.parseLong(text));
    } catch (NumberFormatException e) { // 19 digits above Long.MAX_VALUE
      return OptionalLong.empty();
    }
  }

  /** Returns whether the value is the boolean true. */
  public boolean isTrue(String path) {
    return kind(path) == JsonValue.Kind.TRUE;
  }

  /**
   * Returns the array's elements that passed its filter, in order; at most {@link #MAX_ELEMENTS}.
   */
  public List<Fields> elements(String array) {
    return elements.getOrDefault(array, List.of());
  }
}
