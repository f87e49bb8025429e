package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.send.ExportReader.BadRow;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.json.PayloadPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The header of a CSV file, which turns a row into a JSON object of strings and nulls. The cells of
 * a repeated column become an array.
 */
final class CsvColumns {

  private static final Pattern AROUND_NAME =
      Pattern.compile("^\\uFEFF\"(.*)\"$|^[\\h\\uFEFF]+|\\h+$");

  private static final String FIX =
      "delete any title above the header, and quote each cell that contains the separator";

  private final List<String> names;
  private final Set<String> lists;
  private final String place;
  private final char separator;

  /** Takes the columns that the user has named with {@code --list}. */
  CsvColumns(
      List<String> header,
      long line,
      char separator,
      CustomProvider source,
      List<String> listColumns)
      throws BadRow {
    names = namesIn(header);
    place = "the header in line %d, split at '%s',".formatted(line, separator);
    this.separator = separator;
    lists = new HashSet<>(listColumns);
    Set<String> seen = new HashSet<>();
    names.stream().filter(name -> !name.isEmpty() && !seen.add(name)).forEach(lists::add);
    for (String name : lists) {
      if (!seen.contains(name)) {
        throw new BadRow("%s has no column '%s' for --list".formatted(place, name));
      } else if (source.isIdOrTypeField(name) || source.isTimeField(name)) {
        throw new BadRow(
            "the header has two columns '%s', or --list names it, but the source's 'id', 'type' or 'time' needs one value; rename one, or leave out --list"
                .formatted(name));
      }
    }
    requireHidden(source.description().hiddenPaths());
  }

  /** Where two files were joined, a byte order mark keeps the parser from removing the quotes. */
  static List<String> namesIn(List<String> cells) {
    return cells.stream().map(name -> AROUND_NAME.matcher(name).replaceAll("$1")).toList();
  }

  /** Fails for a column that a path seems to mean, but that no path hides. */
  private void requireHidden(List<String> paths) throws BadRow {
    Set<String> hidden = new HashSet<>();
    Map<String, String> pathByLetters = new HashMap<>();
    for (String path : paths) {
      List<String> keys = PayloadPath.parsePattern("redact", path).keys();
      String last = keys.get(keys.size() - 1);
      if (keys.subList(0, keys.size() - 1).stream().allMatch("**"::equals)) {
        hidden.add(last);
      }
      pathByLetters.put(letters(last), path);
      pathByLetters.put(letters(path), path);
    }
    pathByLetters.remove("");
    for (String name : names) {
      if (!hidden.contains(name) && pathByLetters.containsKey(letters(name))) {
        throw new BadRow(
            "the source hides '%s', which does not match the column '%s'; add the path '[\"%2$s\"]' to it, or rename the column"
                .formatted(pathByLetters.get(letters(name)), name));
      }
    }
  }

  private static String letters(String name) {
    return name.replaceAll("[^\\p{L}\\d]", "").toLowerCase(Locale.ROOT);
  }

  List<String> names() {
    return names;
  }

  /** Shows what was taken as the header, because a title or a misspelled name fails each row. */
  String describe() {
    return "Names are case-sensitive, and %s has %.300s; it must be the first row"
        .formatted(place, names);
  }

  /** Returns whether a row repeats the header, as it does where two exports were joined. */
  boolean isHeader(List<String> cells) throws BadRow {
    List<String> other = namesIn(cells);
    if (!other.equals(names) && other.containsAll(names)) {
      throw new BadRow("a second header has other columns or another order; load each file alone");
    }
    return other.equals(names);
  }

  /** Fails for a row that does not fit the header. */
  void validate(List<String> cells) throws BadRow {
    if (cells.size() != names.size()) {
      boolean hasPaddedQuote = cells.stream().anyMatch(cell -> cell.matches("(?s) +\".*"));
      throw new BadRow(
          "the row has %d cells, but %s has %d; %s"
              .formatted(
                  cells.size(),
                  place,
                  names.size(),
                  hasPaddedQuote ? "remove the spaces before each opening quote" : FIX));
    }
    for (int i = 0; i < cells.size(); i++) {
      String cell = cells.get(i);
      if (cell.contains("\t") && cell.contains("\n") && separator == '\t') {
        throw new BadRow(
            "a cell that starts with a quote has swallowed the next rows; put it in quotes, and double those inside");
      }
      if (names.get(i).isEmpty() && !cell.isBlank()) {
        throw new BadRow("%s has no name for cell %d; add one, %s".formatted(place, i + 1, FIX));
      }
    }
  }

  byte[] toJson(List<String> cells) {
    // Sorted, so that the order of the columns does not change a row's hash.
    ObjectNode row = new ObjectNode(JsonNodeFactory.instance, new TreeMap<>());
    for (int i = 0; i < cells.size(); i++) {
      String name = names.get(i);
      String value = cells.get(i).isEmpty() ? null : cells.get(i);
      if (lists.contains(name)) {
        row.withArrayProperty(name).add(value);
      } else if (!name.isEmpty()) {
        row.put(name, value);
      }
    }
    // The longest list in the file decides how many columns there are, which must not change a row.
    for (String name : lists) {
      ArrayNode values = row.withArrayProperty(name);
      while (values.path(values.size() - 1).isNull()) {
        values.remove(values.size() - 1);
      }
      if (values.isEmpty()) {
        row.putNull(name);
      }
    }
    return row.toString().getBytes(UTF_8);
  }
}
