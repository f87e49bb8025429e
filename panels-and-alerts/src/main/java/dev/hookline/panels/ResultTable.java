package dev.hookline.panels;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A formatted query result, shared by the web page and the CLI.
 *
 * @param rows the rows, each with one cell for each column
 * @param notes what a reader should know, such as which data is missing
 * @param running whether the table's last period, such as the current week, is still in progress
 */
public record ResultTable(
    List<Column> columns, List<List<Cell>> rows, List<String> notes, boolean running) {

  private static final String ALL_ROWS = "all_rows";
  private static final String WHY_NOT_LISTED = "why_not_listed";

  /** Creates a table with {@code running} set to false. */
  public ResultTable(List<Column> columns, List<List<Cell>> rows, List<String> notes) {
    this(columns, rows, notes, false);
  }

  public ResultTable(List<Column> columns, List<List<Cell>> rows) {
    this(columns, rows, List.of());
  }

  /**
   * A column.
   *
   * @param name the column name in the query
   * @param label display name
   * @param unit the unit of its numbers; null if it has none
   */
  public record Column(String name, String label, @Nullable ColumnUnit unit) {
    public static Column text(String name) {
      return new Column(name, name, null);
    }

    public static Column number(String name) {
      return new Column(name, name, ColumnUnit.NUMBER);
    }

    /**
     * Returns a numeric column whose label is the user's data, such as a currency. The brackets in
     * its name tell the page to show the label as it is, and not to take "link" for a link column.
     */
    public static Column ofValue(String value) {
      return new Column("[" + value + "]", value, ColumnUnit.NUMBER);
    }
  }

  /**
   * Returns this table as JSON, with {@code notes}, and with {@code rows} as objects that map
   * column names to raw values.
   */
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode objects = json.putArray("rows");
    for (List<Cell> row : rows) {
      ObjectNode object = objects.addObject();
      for (int i = 0; i < columns.size(); i++) {
        object.set(columns.get(i).name(), row.get(i).value());
      }
    }
    notes.forEach(json.putArray("notes")::add);
    return json;
  }

  /** Returns a copy that says whether the last period is still in progress. */
  public ResultTable withRunning(boolean isRunning) {
    return new ResultTable(columns, rows, notes, isRunning);
  }

  /**
   * Formats ClickHouse's JSON result as a table. Columns with personal data are dropped if people
   * are hidden.
   */
  public static ResultTable of(JsonNode result, TimeRange range, PeopleVisibility people) {
    List<Column> columns = new ArrayList<>();
    Map<String, String> types = new HashMap<>();
    for (JsonNode column : result.path("meta")) {
      String name = column.path("name").asText();
      types.put(name, column.path("type").asText());
      if (people.shows(name) && !name.equals(ALL_ROWS) && !name.equals(WHY_NOT_LISTED)) {
        boolean isNumber = types.get(name).matches("(Nullable\\()?(U?Int|Float|Decimal).*");
        String zone = types.get(name).contains("DateTime") ? " (" + range.zone() + ")" : "";
        columns.add(
            new Column(
                name,
                name.equals("period_start") ? range.period().toString() : label(name) + zone,
                isNumber ? ColumnUnit.ofColumn(name) : null));
      }
    }
    List<List<Cell>> rows = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (JsonNode row : result.path("data")) {
      String reason = row.path(WHY_NOT_LISTED).asText();
      if (!reason.isEmpty()) {
        notes.add("Not listed: %s %s.".formatted(row.get(ALL_ROWS), reason));
        break;
      }
      rows.add(
          columns.stream()
              .map(
                  column ->
                      Cell.of(
                          row.get(column.name), types.get(column.name), column.unit, range.zone()))
              .toList());
    }
    long allRows = result.at("/data/0").path(ALL_ROWS).asLong();
    if (!rows.isEmpty() && allRows > rows.size()) {
      notes.add(0, "Listed: " + rows.size() + " of " + Cell.count(allRows, "row") + ".");
    }
    return new ResultTable(columns, rows, notes);
  }

  /** Derives the display name of a column. */
  private static String label(String name) {
    return name.replaceFirst("_(working_seconds|seconds|share)$|_login(?=s?$)", "")
        .replaceFirst("^p([89]0)$", "$1th percentile")
        .replace('_', ' ');
  }
}
