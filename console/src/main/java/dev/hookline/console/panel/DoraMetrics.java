package dev.hookline.console.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.console.panel.Table.Column;
import dev.hookline.schema.Explanation;
import dev.hookline.schema.Panels;
import dev.hookline.schema.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Puts the DORA metrics into words: each with its counts, and none without data.
 *
 * @param rows the result of the panel dora
 */
record DoraMetrics(JsonNode rows) {

  private static final String FREQUENCY = "deployment-frequency";
  private static final double WEEKS_A_MONTH = 365.25 / 12 / 7;

  /** By the value of the column missing. */
  private static final Map<String, String> NOTES =
      Map.of(
          "deployments",
          "No production deployment is known for this time and filter. If there were some, name"
              + " their workflow, tags or releases under 'deployments' in the catalog"
              + " (docs/guides/catalog.md). Or report them to the API (docs/guides/api.md).",
          "failures",
          "Failures are unknown: no incident, rollback or revert has ever been seen in this"
              + " organisation. Name your incidents' labels or types under 'incidents' in the"
              + " catalog (docs/guides/catalog.md). Or connect PagerDuty, or report incidents to"
              + " the API (docs/guides/api.md).");

  /** Returns a row for each metric. */
  Table table() {
    List<List<Cell>> cells = new ArrayList<>();
    for (JsonNode row : rows) {
      cells.add(
          List.of(
              new Cell(row.get("metric"), explanation(row).title()),
              cell(row, "value"),
              new Cell(row.get("whole"), counts(row)),
              cell(row, "before"),
              Cell.change(row.get("value"), row.get("before")),
              Cell.of(row.get("band"), Unit.NUMBER),
              Cell.trend(row.get("trend"))));
    }
    return new Table(
        List.of(
            Column.text("metric"),
            Column.number("value"),
            new Column("counts", "based on", null),
            Column.number("before"),
            Column.number("change"),
            new Column("band", "band (DORA 2023)", null),
            Column.text("trend")),
        cells,
        notes());
  }

  /** Returns which data is missing, and how to supply it. */
  List<String> notes() {
    return rows.findValuesAsText("missing").stream()
        .filter(NOTES::containsKey)
        .distinct()
        .map(NOTES::get)
        .toList();
  }

  /** Makes a metric's explanation say what its tile says. Other metrics stay as they are. */
  ExplanationResult qualify(String metric, ExplanationResult result) {
    for (JsonNode row : rows) {
      if (row.get("metric").asText().equals(metric)) {
        String note = NOTES.get(row.get("missing").asText());
        if (note != null) {
          return result.with("no data", List.of(note));
        }
        if (metric.equals(FREQUENCY)) {
          return result.with(cell(row, "value").text() + ", " + counts(row), List.of());
        }
      }
    }
    return result;
  }

  /** Formats deployments a week, such as {@code 3 a day} or {@code 1.5 a month}. */
  static String frequency(double perWeek) {
    if (perWeek >= 14) {
      return Numbers.count(perWeek / 7) + " a day";
    }
    if (perWeek >= 1) {
      return Numbers.count(perWeek) + " a week";
    }
    double perMonth = perWeek * WEEKS_A_MONTH;
    return perMonth >= 1
        ? Numbers.count(perMonth) + " a month"
        : Numbers.count(perMonth * 12) + " a year";
  }

  private static Cell cell(JsonNode row, String column) {
    JsonNode value = row.get(column);
    return value.isNumber() && row.get("metric").asText().equals(FREQUENCY)
        ? new Cell(value, frequency(value.asDouble()))
        : Cell.of(value, explanation(row).unit());
  }

  private static String counts(JsonNode row) {
    long whole = row.get("whole").asLong();
    String partOf = Numbers.count(row.get("part").asDouble()) + " of ";
    return switch (row.get("missing").asText()) {
      case "deployments" -> "no deployments";
      case "failures" -> "no source of failures";
      default ->
          switch (row.get("metric").asText()) {
            case FREQUENCY -> count(whole, "deployment");
            case "lead-time" -> whole == 0 ? "no changes" : "median of " + count(whole, "change");
            case "recovery-time" ->
                whole == 0 ? "no failures" : partOf + count(whole, "failure") + " recovered";
            default -> partOf + count(whole, "deployment");
          };
    };
  }

  private static String count(long number, String noun) {
    return Numbers.count((double) number) + " " + noun + (number == 1 ? "" : "s");
  }

  private static Explanation explanation(JsonNode row) {
    return Panels.explanations().get(row.get("metric").asText());
  }
}
