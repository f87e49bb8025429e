package dev.hookline.config;

import java.net.InetSocketAddress;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Parses and validates one type of scalar setting.
 *
 * @param description the type's name in error messages
 * @param example a valid value; may be empty
 * @param parse throws IllegalArgumentException if the format is invalid
 */
record ValueType<T>(String description, String example, Function<String, T> parse) {

  private static final int MAX_QUOTED_LENGTH = 80;
  private static final ValueType<Integer> WHOLE_NUMBER =
      new ValueType<>("a whole number", "", Integer::valueOf);

  /**
   * The parser for each Java type that a setting may have, apart from enums. Only a Comparable type
   * can have a {@link Setting#min} or {@link Setting#max}.
   */
  static final Map<Class<?>, ValueType<?>> ALL =
      Map.ofEntries(
          Map.entry(int.class, WHOLE_NUMBER),
          Map.entry(boolean.class, new ValueType<>("true or false", "", ValueType::bool)),
          Map.entry(double.class, new ValueType<>("a number", "", Double::valueOf)),
          Map.entry(String.class, new ValueType<>("text", "", text -> text)),
          Map.entry(Secret.class, new ValueType<>("a secret", "", Secret::new)),
          Map.entry(URI.class, new ValueType<>("a URL", "http://host:8123", ValueType::url)),
          Map.entry(Urls.class, new ValueType<>("a URL", "http://host:8081", ValueType::urls)),
          Map.entry(
              InetSocketAddress.class,
              new ValueType<>("an address and port", "127.0.0.1:8080", ValueType::address)),
          Map.entry(
              Duration.class, new ValueType<>("a duration", "500ms, 8s or 7d", Durations::parse)),
          Map.entry(
              Instant.class, new ValueType<>("a time", "2027-01-31T18:00:00Z", ValueType::time)),
          Map.entry(Size.class, new ValueType<>("a size", "96MiB", Size::parse)));

  /** Creates the type for an enum, whose constants are written in lower case. */
  static <T> ValueType<T> ofEnum(Class<T> type) {
    Map<String, T> constants = new LinkedHashMap<>();
    for (T constant : type.getEnumConstants()) {
      constants.put(constant.toString().toLowerCase(Locale.ROOT), constant);
    }
    return new ValueType<>(
        String.join(" or ", constants.keySet()),
        "",
        text ->
            Optional.ofNullable(constants.get(text)).orElseThrow(IllegalArgumentException::new));
  }

  /**
   * Parses and validates a value.
   *
   * @param text the configured value; if it is empty, the setting's default is used
   * @throws SettingException if the value is missing, malformed or out of range
   */
  T read(String path, String text, Setting setting) {
    String effective = text.isEmpty() ? setting.value() : text;
    String shownExample = setting.example().isEmpty() ? example : setting.example();
    String expected =
        description + (shownExample.isEmpty() ? "" : " such as " + shownExample) + limits(setting);
    if (effective.isEmpty()) {
      throw new SettingException(path, "is missing; set it to " + expected);
    }
    // Only PEM keys may have several lines.
    if (effective.lines().count() > 1 && !effective.startsWith("-----BEGIN ")) {
      throw new SettingException(path, "contains a line break; write it on one line");
    }
    try {
      T value = parse.apply(effective);
      if (isInRange(value, setting)) {
        return value;
      }
    } catch (IllegalArgumentException e) {
      // reported below, with the expected format and range
    }
    throw new SettingException(path, "must be " + expected + "; got " + quote(effective));
  }

  /** Checks the size of a list or map against {@link Setting#min} and {@link Setting#max}. */
  static void validateSize(String path, int entries, Setting setting) {
    if (!WHOLE_NUMBER.isInRange(entries, setting)) {
      throw new SettingException(
          path, "has " + entries + " entries; must have " + limits(setting).substring(2));
    }
  }

  private boolean isInRange(T value, Setting setting) {
    return (setting.min().isEmpty() || compare(value, setting.min()) >= 0)
        && (setting.max().isEmpty() || compare(value, setting.max()) <= 0);
  }

  @SuppressWarnings("unchecked") // see ALL
  private int compare(T value, String limit) {
    return ((Comparable<T>) value).compareTo(parse.apply(limit));
  }

  private static String limits(Setting setting) {
    return (setting.min().isEmpty() ? "" : ", at least " + setting.min())
        + (setting.max().isEmpty() ? "" : ", at most " + setting.max());
  }

  /**
   * Quotes a value for an error message. A value with an {@code @} is hidden, because it may be a
   * URL with a password.
   */
  private static String quote(String text) {
    if (text.contains("@")) {
      return "a value that is not shown";
    }
    return "'"
        + (text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "…" : text)
        + "'";
  }

  private static Boolean bool(String text) {
    if (!text.equals("true") && !text.equals("false")) {
      throw new IllegalArgumentException("not a boolean");
    }
    return Boolean.valueOf(text);
  }

  private static Instant time(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("not a time with an offset", e);
    }
  }

  private static URI url(String text) {
    URI url = URI.create(text);
    if (url.getHost() == null) {
      throw new IllegalArgumentException("no host");
    }
    return url;
  }

  private static Urls urls(String text) {
    return new Urls(Stream.of(text.split(",", -1)).map(one -> url(one.strip())).toList());
  }

  private static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1) {
      throw new IllegalArgumentException("no address or no port");
    }
    return InetSocketAddress.createUnresolved(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }
}
