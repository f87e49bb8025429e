package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.send.ExportReader.BadRow;
import dev.hookline.provider.json.PayloadPath;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The header of a CSV file, which turns a row into a JSON object of strings and nulls. */
final class CsvColumns {

  /** Where commas do not separate cells, they may mark decimals, and points may mark thousands. */
  private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("[-+]?[1-9]\\d{0,2}\\.\\d{3}");

  private static final String FIX =
      "delete any title above the header, and quote each cell that contains the separator";

  /**
   * How to read the columns.
   *
   * @param hiddenPaths the paths of the source's {@code redact} and {@code hash}
   * @param decimalPoint whether the user has said that 1.250 is not 1250
   */
  record Options(List<String> hiddenPaths, boolean decimalPoint) {}

  private final List<String> header;
  private final List<String> names;
  private final String place;
  private final boolean mayGroupDigits;

  CsvColumns(List<String> header, long line, char separator, Options options) throws BadRow {
    this.header = header;
    names = header.stream().map(name -> name.replaceAll("^\\h+|\\h+$", "")).toList();
    place = "the header in line %d, split at '%s',".formatted(line, separator);
    mayGroupDigits = separator != ',' && !options.decimalPoint();
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!name.isEmpty() && !seen.add(name)) {
        throw new BadRow("the header has two columns '" + name + "'; rename one");
      }
    }
    for (String path : options.hiddenPaths()) {
      List<String> keys = PayloadPath.parsePattern("redact", path).keys();
      String key = keys.get(keys.size() - 1);
      for (String name : names) {
        if (!seen.contains(key) && !letters(key).isEmpty() && letters(name).equals(letters(key))) {
          throw new BadRow(
              "the source hides '%s', which does not match the column '%s'; spell both alike"
                  .formatted(path, name));
        }
      }
    }
  }

  private static String letters(String name) {
    return name.replaceAll("[^\\p{L}\\d]", "").toLowerCase(Locale.ROOT);
  }

  /** Shows what was taken as the header, because a title or a misspelled name fails each row. */
  String describe() {
    return "Names are case-sensitive, and %s has %.300s; it must be the first row"
        .formatted(place, names);
  }

  /** Returns whether a row repeats the header, as it does where two exports were joined. */
  boolean isHeader(List<String> cells) {
    return cells.equals(header);
  }

  byte[] toJson(List<String> cells) throws BadRow {
    if (cells.size() != names.size()) {
      throw new BadRow(
          "the row has %d cells, but %s has %d; %s"
              .formatted(cells.size(), place, names.size(), FIX));
    }
    // Sorted, so that the order of the columns does not change a row's hash.
    ObjectNode row = new ObjectNode(JsonNodeFactory.instance, new TreeMap<>());
    for (int i = 0; i < cells.size(); i++) {
      String cell = cells.get(i);
      if (mayGroupDigits && AMBIGUOUS_NUMBER.matcher(cell).matches()) {
        throw new BadRow(
            "'%s' in the column '%s' may mean %s; if so, export numbers without a thousands separator, and otherwise pass --decimal-point"
                .formatted(cell, names.get(i), cell.replace(".", "")));
      } else if (!names.get(i).isEmpty()) {
        row.put(names.get(i), cell.isEmpty() ? null : cell);
      } else if (!cell.isBlank()) {
        throw new BadRow("%s has no name for cell %d; add one, %s".formatted(place, i + 1, FIX));
      }
    }
    return row.toString().getBytes(UTF_8);
  }
}
