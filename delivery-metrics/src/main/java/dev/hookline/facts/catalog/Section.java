package dev.hookline.facts.catalog;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A YAML mapping in a parsed catalog. It knows its path in the file, so that an error message can
 * name the key.
 *
 * @param checksPatterns whether to reject patterns that are empty or look like regular expressions
 */
record Section(String path, Map<String, @Nullable Object> values, boolean checksPatterns) {

  /**
   * Detects syntax from regular expressions or shell globs, which real names hardly ever contain:
   * anchors, escapes, ranges, alternatives and a repeated dot. It does not match {@code v1.*} or
   * {@code [System] Incident}.
   */
  private static final Pattern FOREIGN_SYNTAX =
      Pattern.compile(
          "^\\^|\\$$|^/.+/$|\\\\|\\[\\w-\\w|\\S\\|\\S|\\{.*,.*}|\\.\\+|(^|[-_/ (])\\.\\*");

  /** Wraps a parsed YAML mapping. A key whose value is null or an empty string counts as absent. */
  static Section of(String path, @Nullable Object value, boolean checksPatterns) {
    Map<String, @Nullable Object> values = new TreeMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, entry) -> values.put(String.valueOf(key), "".equals(entry) ? null : entry));
    } else if (value != null) {
      throw new IllegalArgumentException(
          path + " must be a mapping, such as {key: value}; got '" + value + "'");
    }
    return new Section(path, values, checksPatterns);
  }

  /** Throws if the section has any key other than the given keys. */
  Section allow(String... keys) {
    for (String key : values.keySet()) {
      if (!List.of(keys).contains(key)) {
        throw error(key, "is not a key here; use one of " + String.join(", ", keys));
      }
    }
    return this;
  }

  IllegalArgumentException error(String key, String problem) {
    return new IllegalArgumentException(pathOf(key) + " " + problem);
  }

  boolean has(String key) {
    return values.get(key) != null;
  }

  String text(String key) {
    return has(key) ? scalar(key, values.get(key)) : "";
  }

  String required(String key, String example) {
    if (text(key).isBlank()) {
      throw error(key, "is missing; set it to " + example);
    }
    return text(key);
  }

  /** Reads a boolean; null if the key is absent. */
  @Nullable Boolean flag(String key) {
    return switch (text(key).toLowerCase(Locale.ROOT)) {
      case "" -> null;
      case "true" -> true;
      case "false" -> false;
      default -> throw error(key, "must be true or false; got '" + text(key) + "'");
    };
  }

  /** Reads an ISO 8601 timestamp with an offset; null if the key is absent. */
  @Nullable Instant time(String key) {
    try {
      return has(key) ? OffsetDateTime.parse(text(key)).toInstant() : null;
    } catch (DateTimeParseException e) {
      throw error(key, "must be a time such as 2026-10-05T14:30+02:00; got '" + text(key) + "'");
    }
  }

  List<String> texts(String key) {
    return list(key).stream().map(value -> scalar(key, value)).toList();
  }

  List<String> lowerCase(String key) {
    return texts(key).stream().map(text -> text.toLowerCase(Locale.ROOT)).toList();
  }

  /** Reads a pattern or a list of patterns, without defaults. */
  Patterns patterns(String key) {
    return Patterns.of(patternTexts(key), List.of());
  }

  /**
   * Reads a pattern or a list of patterns, and takes the default patterns from the same key in
   * {@code defaults}.
   */
  Patterns patterns(String key, Section defaults) {
    return Patterns.of(patternTexts(key), defaults.patternTexts(key));
  }

  private List<String> patternTexts(String key) {
    boolean isSingle = has(key) && !(values.get(key) instanceof List);
    List<String> patterns = isSingle ? List.of(text(key)) : texts(key);
    if (checksPatterns) {
      for (int i = 0; i < patterns.size(); i++) {
        checkPattern(isSingle ? key : key + "[" + i + "]", patterns.get(i));
      }
    }
    return patterns;
  }

  private void checkPattern(String key, String pattern) {
    String body = pattern.startsWith("!") ? pattern.substring(1) : pattern;
    if (body.isBlank()) {
      throw error(key, "is an empty pattern; write a name, or \"!*\" to turn off the defaults");
    }
    if (!body.equals(body.strip())) {
      throw error(key, "starts or ends with a space; got '" + pattern + "'. Remove the space");
    }
    if (FOREIGN_SYNTAX.matcher(body).find()) {
      throw error(
          key,
          "looks like a regular expression; got '%s'. Write * for any text, and list alternatives, as in [\"prod-*\", live]"
              .formatted(pattern));
    }
  }

  Section section(String key) {
    return of(pathOf(key), values.get(key), checksPatterns);
  }

  List<Section> sections(String key) {
    List<Section> sections = new ArrayList<>();
    for (Object value : list(key)) {
      sections.add(of(pathOf(key) + "[" + sections.size() + "]", value, checksPatterns));
    }
    return sections;
  }

  private List<?> list(String key) {
    Object value = has(key) ? values.get(key) : List.of();
    if (value instanceof List<?> list) {
      return list;
    }
    throw error(key, "must be a list; write [" + value + "]");
  }

  private String scalar(String key, @Nullable Object value) {
    if (value == null || value instanceof Map || value instanceof List) {
      throw error(key, "must hold text; got " + value + ". Put the text in quotes");
    }
    return value.toString();
  }

  private String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}
