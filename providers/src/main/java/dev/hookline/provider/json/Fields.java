package dev.hookline.provider.json;

import dev.hookline.model.Limits;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values that {@link FieldReader} read from a body, by path. A value of the wrong type is
 * converted if that is safe, such as a quoted number. Otherwise it counts as absent. No method
 * throws.
 */
public final class Fields {
  /** The maximum number of elements kept per array. */
  static final int MAX_ELEMENTS = Limits.MAX_COMMITS;

  /** The maximum size of a {@link #text}, in raw bytes. */
  static final int MAX_TEXT_BYTES = 256 * 1024;

  private static final int MAX_DIGITS = 19;
  private static final Pattern SECONDS = Pattern.compile("([0-9]{1,8})(\\.[0-9]+)?");

  private final Map<String, JsonValue> values;
  private final Map<String, RawJson> rawValues;
  private final Map<String, Elements> arrays;
  private final String prefix;

  private static final class Elements {
    final List<Fields> kept = new ArrayList<>();
    int count;
  }

  /** Creates the fields of an empty body. */
  public Fields() {
    this(new HashMap<>(), new HashMap<>(), new HashMap<>(), "");
  }

  private Fields(
      Map<String, JsonValue> values,
      Map<String, RawJson> rawValues,
      Map<String, Elements> arrays,
      String prefix) {
    this.values = values;
    this.rawValues = rawValues;
    this.arrays = arrays;
    this.prefix = prefix;
  }

  /**
   * Returns a view of the JSON object at this path. For example, {@code at("user").string("login")}
   * reads {@code user.login}.
   */
  public Fields at(String object) {
    return new Fields(values, rawValues, arrays, prefix + object + ".");
  }

  /**
   * Returns a copy in which the values at the given paths are replaced. It cannot replace a value
   * inside an array element.
   */
  public Fields with(Map<String, JsonValue> changes) {
    Fields copy = new Fields(new HashMap<>(values), new HashMap<>(rawValues), arrays, prefix);
    changes.forEach((path, value) -> copy.put(absolute(path), value, null));
    return copy;
  }

  private String absolute(String path) {
    return prefix.isEmpty() ? path : prefix + path;
  }

  void put(String path, JsonValue value, @Nullable RawJson raw) {
    values.put(path, value);
    if (raw == null) {
      rawValues.remove(path);
    } else {
      rawValues.put(path, raw);
    }
  }

  void addElement(String array, Fields element) {
    Elements elements = arrays.computeIfAbsent(array, key -> new Elements());
    if (elements.count++ < MAX_ELEMENTS) {
      elements.kept.add(element);
    }
  }

  /** Returns the value at a path, or {@link JsonValue#ABSENT}. */
  public JsonValue value(String path) {
    return values.getOrDefault(absolute(path), JsonValue.ABSENT);
  }

  public JsonValue.Kind kind(String path) {
    return value(path).kind();
  }

  /**
   * Returns the {@linkplain Text#clean cleaned} string at a path. Returns the empty string if the
   * value is not a string, or is longer than {@link FieldReader#MAX_VALUE_BYTES}.
   */
  public String string(String path) {
    JsonValue value = value(path);
    return value.kind() == JsonValue.Kind.STRING ? value.text() : "";
  }

  /**
   * Returns a string that may be long, such as a commit message, truncated to 256 KiB. Returns the
   * empty string if the value is not a string.
   */
  public String text(String path) {
    return kind(path) == JsonValue.Kind.OVERLONG ? textOrJson(path) : string(path);
  }

  /** Returns the first non-empty {@link #text} at these paths, or the empty string. */
  public String firstText(String... paths) {
    return Arrays.stream(paths)
        .map(this::text)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Like {@link #text}, but if the value is an object or array, returns its JSON text. */
  public String textOrJson(String path) {
    RawJson raw = rawValues.get(absolute(path));
    return raw == null ? string(path) : raw.text(MAX_TEXT_BYTES);
  }

  /**
   * Passes each string and non-negative number of the array at this path to {@code action}, however
   * long the array is. Each is truncated to about {@link FieldReader#MAX_VALUE_BYTES} bytes.
   */
  public void forEachString(String array, Consumer<String> action) {
    RawJson raw = rawValues.get(absolute(array));
    if (raw != null && kind(array) == JsonValue.Kind.ARRAY) {
      raw.forEachString(FieldReader.MAX_VALUE_BYTES, action);
    }
  }

  /**
   * Returns the first {@link Limits#MAX_LIST_SIZE} strings and non-negative numbers of an array,
   * each truncated as in {@link #forEachString}.
   */
  public List<String> strings(String array) {
    List<String> strings = new ArrayList<>();
    forEachString(
        array,
        string -> {
          if (strings.size() < Limits.MAX_LIST_SIZE) {
            strings.add(string);
          }
        });
    return strings;
  }

  /**
   * Returns an object's string fields as {@code name=value}, up to {@link Limits#MAX_LIST_SIZE} of
   * them.
   */
  public List<String> entries(String object) {
    RawJson raw = rawValues.get(absolute(object));
    return raw != null && kind(object) == JsonValue.Kind.OBJECT
        ? raw.entries(Limits.MAX_LIST_SIZE, FieldReader.MAX_VALUE_BYTES)
        : List.of();
  }

  /**
   * Returns the time at a path, or empty if it is not in a format that {@link Timestamps} reads. A
   * number is read as epoch seconds.
   */
  public Optional<Instant> time(String path) {
    return Timestamps.read(this, path, ChronoUnit.SECONDS)
        .or(() -> Timestamps.parse(Timestamps.toIso(string(path))));
  }

  /**
   * Like {@link #time}, but also accepts a date such as 2026-03-02, which is read as midnight UTC.
   */
  public Optional<Instant> timeOrDate(String path) {
    return time(path).or(() -> Timestamps.parse(string(path) + "T00:00:00Z"));
  }

  /**
   * Reads a duration in seconds, and drops its fraction. Returns null if the value is not a number,
   * or has more than 8 digits before the decimal point.
   */
  public @Nullable Long seconds(String path) {
    Matcher seconds = SECONDS.matcher(value(path).text());
    return seconds.matches() ? Long.valueOf(seconds.group(1)) : null;
  }

  /** Like {@link #number}, but returns null instead of empty. */
  public @Nullable Long numberOrNull(String path) {
    OptionalLong number = number(path);
    return number.isPresent() ? number.getAsLong() : null;
  }

  /**
   * Returns how many elements of an array passed the filter given to {@link PathTree#withElements}.
   * Unlike {@link #elements}, the count is not capped at {@link #MAX_ELEMENTS}.
   */
  public int count(String array) {
    Elements elements = arrays.get(absolute(array));
    return elements == null ? 0 : elements.count;
  }

  /** Returns a string or integer id as text; empty for other values. */
  public String id(String path) {
    return kind(path) == JsonValue.Kind.DECIMAL ? "" : value(path).text();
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
   * Returns the array's elements that passed the filter given to {@link PathTree#withElements}, in
   * order; at most {@link #MAX_ELEMENTS}.
   */
  public List<Fields> elements(String array) {
    Elements elements = arrays.get(absolute(array));
    return elements == null ? List.of() : elements.kept;
  }

  /**
   * Returns the given field of each of the array's {@link #elements} that has it, read with {@link
   * #id}.
   */
  public List<String> values(String array, String field) {
    return elements(array).stream()
        .map(element -> element.id(field))
        .filter(value -> !value.isEmpty())
        .toList();
  }
}
