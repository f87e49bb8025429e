package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Numbers;
import dev.hookline.reports.panel.ResultTable.Column;
import dev.hookline.schema.ColumnUnit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns the rows of internal_dora_groups into one row for each service or team, sorted by name. */
final class DoraTable {

  /**
   * The length of a trend in internal_dora_groups. It bounds the response for hundreds of services.
   */
  static final int MAX_PERIODS = 32;

  private static final String REVIEW_TIME = "review_time_median_seconds";
  private static final List<String> PARTS =
      List.of("Coding", "The wait for a first review", "The review", "The wait for a deployment");
  private static final int NOTABLE_PERCENT = 50;
  private static final int MIN_NOTABLE_CHANGES = 20;
  private static final int MAX_NOTES = 3;

  private DoraTable() {}

  /**
   * Builds the table. Its notes name those whose lead time grew by half or more.
   *
   * @param kind {@code service} or {@code team}, the column with the names
   */
  static ResultTable of(String kind, JsonNode data, PanelFilter filter, Instant now) {
    Map<String, Map<String, JsonNode>> groups = new TreeMap<>();
    for (JsonNode row : data) {
      groups
          .computeIfAbsent(row.path(kind).asText(), name -> new HashMap<>())
          .put(row.path("span").asText(), row);
    }
    int periods = Math.min(MAX_PERIODS, filter.periods().size());
    List<List<Cell>> rows = new ArrayList<>();
    Map<String, String> growth = new LinkedHashMap<>();
    groups.forEach(
        (name, spans) -> {
          JsonNode before = spans.getOrDefault("before", NullNode.instance);
          JsonNode total = spans.containsKey("total") ? spans.get("total") : emptyTotal(before);
          ArrayNode ofPeriods = periodRows(total, periods);
          DoraSummary summary =
              new DoraSummary(
                  ofPeriods.arrayNode().addAll(ofPeriods).add(total).add(before), filter, now);
          List<Cell> row = new ArrayList<>(List.of(Cell.of(name), Cell.of(kind + ":" + name)));
          for (DoraMetric metric : DoraMetric.values()) {
            Headline one = summary.headline(metric);
            row.addAll(List.of(one.value(), Cell.of(one.counts()), one.change(), one.trend()));
            if (metric == DoraMetric.LEAD_TIME) {
              row.addAll(reviewTime(total, before, ofPeriods));
              growth(name, one, total, before).ifPresent(note -> growth.put(name, note));
            }
          }
          rows.add(row);
        });
    return new ResultTable(columns(kind), rows, notes(growth, kind));
  }

  private static List<Column> columns(String kind) {
    List<Column> columns = new ArrayList<>(List.of(Column.text(kind), Column.text("link")));
    for (DoraMetric metric : DoraMetric.values()) {
      String label = metric.explanation().title().toLowerCase(Locale.ROOT);
      columns.addAll(
          columns(metric.name().toLowerCase(Locale.ROOT), label, metric.explanation().unit()));
      if (metric == DoraMetric.LEAD_TIME) {
        columns.addAll(columns("review_time", "time in review", ColumnUnit.SECONDS));
      }
    }
    return columns;
  }

  private static List<Column> columns(String name, String label, ColumnUnit unit) {
    return List.of(
        new Column(name, label, unit),
        new Column(name + "_counts", "based on", null),
        new Column(name + "_change", "change", ColumnUnit.NUMBER),
        new Column(name + "_trend", "trend", null));
  }

  private static JsonNode emptyTotal(JsonNode before) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("span", "total")
        .set("first_event", before.get("first_event"));
  }

  /** Unfolds the trends into a row for each period, as the panel dora has them. */
  private static ArrayNode periodRows(JsonNode total, int periods) {
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    for (int i = 0; i < periods; i++) {
      ObjectNode row = rows.addObject().put("span", "period");
      for (DoraMetric metric : DoraMetric.values()) {
        row.set(metric.column, total.path(metric.column + "_trend").get(i));
      }
      row.set(REVIEW_TIME, total.path(REVIEW_TIME + "_trend").get(i));
      row.put("deployments", row.get("deployments").asLong());
    }
    return rows;
  }

  private static List<Cell> reviewTime(JsonNode total, JsonNode before, JsonNode periods) {
    JsonNode value = total.has(REVIEW_TIME) ? total.get(REVIEW_TIME) : NullNode.instance;
    long changes = total.path("pull_requests").asLong();
    long sample = Math.min(changes, before.path("pull_requests").asLong());
    ArrayNode trend = JsonNodeFactory.instance.arrayNode();
    periods.forEach(period -> trend.add(period.get(REVIEW_TIME)));
    return List.of(
        Cell.of(value, ColumnUnit.SECONDS),
        Cell.of(Headlines.counts(ColumnUnit.SECONDS, value, changes, "pull request")),
        Cell.change(value, before.path(REVIEW_TIME), ColumnUnit.SECONDS, sample),
        Cell.trend(trend));
  }

  /** Says that a lead time grew, and names the part whose average grew most, if one did. */
  private static Optional<String> growth(
      String name, Headline leadTime, JsonNode total, JsonNode before) {
    if (leadTime.change().value().asLong() < NOTABLE_PERCENT
        || DoraMetric.LEAD_TIME.sample(total, before) < MIN_NOTABLE_CHANGES) {
      return Optional.empty();
    }
    String cause = "";
    double max = 0;
    for (int i = 0; i < PARTS.size(); i++) {
      JsonNode now = total.path("parts").path(i);
      JsonNode earlier = before.path("parts").path(i);
      if (now.isNumber() && earlier.isNumber() && now.asDouble() - earlier.asDouble() > max) {
        max = now.asDouble() - earlier.asDouble();
        cause =
            " %s grew most: from %s to %s on average."
                .formatted(
                    PARTS.get(i),
                    Numbers.duration(earlier.asDouble()),
                    Numbers.duration(now.asDouble()));
      }
    }
    return Optional.of(
        "The lead time of %s grew from %s to %s.%s"
            .formatted(name, leadTime.before().text(), leadTime.value().text(), cause));
  }

  /** Keeps the notes of the first names, and only names the others. */
  private static List<String> notes(Map<String, String> growth, String kind) {
    List<String> notes = new ArrayList<>(growth.values().stream().limit(MAX_NOTES).toList());
    List<String> others = growth.keySet().stream().skip(MAX_NOTES).toList();
    if (!others.isEmpty()) {
      notes.add(
          "It also grew by half or more for %s: %s."
              .formatted(Cell.count(others.size(), "other " + kind), String.join(", ", others)));
    }
    return notes;
  }
}
