package dev.hookline.provider.custom;

import dev.hookline.config.SettingException;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Locates a value in a request: either a body field, such as {@code data.id}, or a header, written
 * as {@code header:Name}.
 *
 * <p>A prefix selects a part of a header: {@code header:Stripe-Signature t=} reads from after
 * {@code t=} to the next space, comma or semicolon. With alternatives such as {@code
 * header:Old|New} or {@code old|new}, the first header or field that is present is used.
 */
final class Selector {

  private static final Pattern HEADER =
      Pattern.compile("header: ?([\\w-]+(?:\\|[\\w-]+)*)(?: +([!-~]+))?");
  private static final Pattern PATH =
      Pattern.compile("(?i)(?!headers? ?:|\\$\\.)[^.\\s\\[]+(\\.[^.\\s\\[]+){0,19}");

  private final boolean isHeader;
  private final List<String> names;
  private final String prefix;
  private final Pattern entry;

  private Selector(boolean isHeader, String name, String prefix) {
    this.isHeader = isHeader;
    this.names = List.of(name.split("\\|"));
    this.prefix = prefix;
    this.entry = Pattern.compile("(?<![^ ,;])" + Pattern.quote(prefix) + "([^ ,;]+)");
  }

  /**
   * Parses a selector that is configured under the given settings key.
   *
   * @throws SettingException if the text is neither a path nor a header
   */
  static Selector parse(String key, String text) {
    Matcher header = HEADER.matcher(text);
    if (header.matches()) {
      return new Selector(true, header.group(1), header.group(2) == null ? "" : header.group(2));
    }
    if (Stream.of(text.split("\\|", -1)).allMatch(PATH.asMatchPredicate())) {
      return new Selector(false, text, "");
    }
    throw new SettingException(
        key,
        "must be a path in the body without arrays, such as 'data.id', or a header with an optional"
            + " prefix, such as 'header:X-Signature t='");
  }

  boolean isHeader() {
    return isHeader;
  }

  /** Returns the header name or body path. If there are alternatives, returns the first. */
  String name() {
    return names.get(0);
  }

  /** Returns the paths in the body; none for a header. */
  List<String> paths() {
    return isHeader ? List.of() : names;
  }

  /**
   * Returns the value at the first alternative path that is neither absent nor null. If there is
   * none, returns the value at the last path.
   */
  JsonValue value(Fields body) {
    JsonValue value = body.value(name());
    for (int i = 1; i < names.size() && isMissing(value); i++) {
      value = body.value(names.get(i));
    }
    return value;
  }

  private static boolean isMissing(JsonValue value) {
    return value.kind() == JsonValue.Kind.ABSENT || value.kind() == JsonValue.Kind.NULL;
  }

  /**
   * Returns the value of the first of this selector's headers that is present, without applying the
   * prefix.
   */
  Optional<String> header(RequestHeaders headers) {
    return names.stream().flatMap(name -> headers.first(name).stream()).findFirst();
  }

  /**
   * Reads the selected header or field. A field that is neither a string nor a number gives an
   * empty string.
   *
   * @param body supplies the parsed body; not called if this selector is a header
   * @return empty if the value is absent or null
   */
  Optional<String> read(RequestHeaders headers, Supplier<Fields> body) {
    if (isHeader) {
      return prefix.isEmpty() ? header(headers) : entries(headers).stream().findFirst();
    }
    JsonValue value = value(body.get());
    return isMissing(value) ? Optional.empty() : Optional.of(value.text());
  }

  /**
   * Splits the header into its entries, and returns the values of those that start with this
   * selector's prefix. For the prefix {@code v1=}, the header {@code t=1,v1=a,v1=b} gives {@code a}
   * and {@code b}.
   */
  List<String> entries(RequestHeaders headers) {
    return entry
        .matcher(header(headers).orElse(""))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  /**
   * Adds a value to the headers of an outgoing request. Does nothing if this selector is a path,
   * because the value is then already in the body.
   */
  void write(Map<String, String> headers, String value) {
    if (isHeader) {
      headers.merge(name(), prefix + value, (first, second) -> first + "," + second);
    }
  }

  /** Describes the selector for error messages, such as {@code 't=' in header Stripe-Signature}. */
  @Override
  public String toString() {
    String place = (isHeader ? "header " : "the body's field ") + name();
    return prefix.isEmpty() ? place : "'" + prefix + "' in " + place;
  }
}
