package dev.hookline.panels;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of an SQL file such as a panel, which consists of one {@code -- key: value} line for
 * each field and is followed by the query.
 *
 * @param file the file's name, for error messages
 * @param sql the query without the header
 */
public record SqlHeader(String file, Map<String, String> fields, String sql) {

  private static final Pattern FIELD = Pattern.compile("-- ([a-z]+): (\\S.*)");

  /**
   * Splits the text of a file into its header fields and its query.
   *
   * @param file the file's name, for error messages
   * @param known the allowed keys
   * @throws IllegalArgumentException if a field is unknown or repeated
   */
  public static SqlHeader of(String file, String text, List<String> known) {
    Map<String, String> fields = new LinkedHashMap<>();
    List<String> lines = text.lines().toList();
    for (String line : lines) {
      Matcher field = FIELD.matcher(line);
      if (!field.matches()) {
        break;
      }
      if (!known.contains(field.group(1))) {
        throw error(file, field.group(1), "is unknown; use " + String.join(", ", known));
      }
      if (fields.put(field.group(1), field.group(2).strip()) != null) {
        throw error(file, field.group(1), "is repeated; remove one");
      }
    }
    return new SqlHeader(
        file, fields, String.join("\n", lines.subList(fields.size(), lines.size())) + "\n");
  }

  /**
   * Returns a required field.
   *
   * @throws IllegalArgumentException if it is missing
   */
  public String required(String key) {
    return optional(key)
        .orElseThrow(() -> error(file, key, "is missing; start the file with -- " + key + ": ..."));
  }

  /** Returns a field that may be missing. */
  public Optional<String> optional(String key) {
    return Optional.ofNullable(fields.get(key));
  }

  /**
   * Returns a required field that has one of the allowed values.
   *
   * @throws IllegalArgumentException if it is missing or invalid
   */
  String choice(String key, List<String> allowed) {
    String value = required(key);
    if (!allowed.contains(value)) {
      throw error(
          file, key, "must be one of " + String.join(", ", allowed) + "; got '" + value + "'");
    }
    return value;
  }

  /**
   * Parses a required field as an enum constant, which is written in lower case with hyphens, such
   * as {@code working-seconds}.
   */
  public <E extends Enum<E>> E choice(String key, Class<E> type) {
    List<String> names =
        Arrays.stream(type.getEnumConstants())
            .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .toList();
    return type.getEnumConstants()[names.indexOf(choice(key, names))];
  }

  /** Creates an error that names the file and the field. */
  static IllegalArgumentException error(String file, String key, String problem) {
    return new IllegalArgumentException(file + ": " + key + " " + problem);
  }
}
