package dev.hookline.tables.typed;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Gives each path of a draft a valid column name of its own. */
final class ColumnNamer {

  /** Leaves room for a prefix. */
  private static final int MAX_NAME_LENGTH = 50;

  private final Set<String> taken = new HashSet<>(TypedTableFile.EVENT_COLUMNS);
  private final String object;

  /** Takes the path of the table's object, such as {@code data.object.}, or an empty string. */
  ColumnNamer(String object) {
    this.object = object;
  }

  /**
   * Returns the path without that of the object. If that name is taken, the name says what sets the
   * path apart, as in {@code event_created} for a field of the envelope or {@code dollar_os} for
   * {@code $os}. Only keys that differ in nothing but unusual characters get a number.
   */
  String name(String path) {
    boolean isInObject = path.startsWith(object);
    String relative = isInObject ? path.substring(object.length()) : path;
    String name = toName(relative);
    String spelled =
        relative
            .replace("$", "_dollar_")
            .replace(".*", "_list")
            .replace(".", "_dot_")
            .replace("-", "_dash_")
            .replace(" ", "_space_");
    for (String candidate :
        List.of(
            name,
            isInObject ? toName(path) : "event_" + name,
            toName(spelled),
            "payload_" + name)) {
      if (taken.add(candidate)) {
        return candidate;
      }
    }
    int number = 2;
    while (!taken.add(name + "_" + number)) {
      number++;
    }
    return name + "_" + number;
  }

  private static String toName(String path) {
    String words = path.replaceAll("[\\W_]+", "_");
    int excess = words.length() - MAX_NAME_LENGTH;
    String tail =
        excess <= 0 ? words : words.substring(Math.max(excess, words.indexOf('_', excess)));
    String name = tail.replaceAll("^_|_$", "");
    // In a query, these words would be constants.
    return name.matches("(?i)|\\d.*|null|true|false|inf|infinity|nan") ? "field_" + name : name;
  }
}
