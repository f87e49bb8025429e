package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Numbers;
import dev.hookline.reports.panel.Headline.Measurement;
import dev.hookline.reports.panel.ResultTable.Column;
import dev.hookline.schema.ColumnUnit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Turns the rows of internal_dora_groups into one row for each service or team, sorted by name.
 *
 * @param kind {@code service} or {@code team}: the column with the names
 */
record DoraTable(String kind, PanelFilter filter, Instant now) {

  /** The maximum length of a trend. It bounds the response for hundreds of services. */
  static final int MAX_PERIODS = 32;

  private static final String REVIEW_TIME = "review_time_median_seconds";
  private static final List<String> LEAD_TIME_PARTS =
      List.of("Coding", "The wait for a first review", "The review", "The wait for a deployment");
  private static final int NOTABLE_PERCENT = 50;
  private static final int MIN_NOTABLE_CHANGES = 20;
  private static final int MAX_NOTES = 3;

  /** The rows of one service or team. A range without activity has a missing node. */
  private record Group(JsonNode total, JsonNode previous) {}

  /** Builds the table. Its notes name the groups whose lead time grew by half or more. */
  ResultTable table(JsonNode data) {
    Map<String, ObjectNode> spansByName = new TreeMap<>();
    for (JsonNode row : data) {
      spansByName
          .computeIfAbsent(row.path(kind).asText(), name -> JsonNodeFactory.instance.objectNode())
          .set(row.path("span").asText(), row);
    }
    List<List<Cell>> rows = new ArrayList<>();
    Map<String, String> growthNotes = new LinkedHashMap<>();
    for (String name : spansByName.keySet()) {
      Group group =
          new Group(spansByName.get(name).path("total"), spansByName.get(name).path("before"));
      DoraSummary summary =
          new DoraSummary(group.total, group.previous, column -> trend(group, column), filter, now);
      List<Cell> row = new ArrayList<>(List.of(Cell.of(name), Cell.of(kind + ":" + name)));
      for (DoraMetric metric : DoraMetric.values()) {
        Headline headline = summary.headline(metric);
        row.addAll(headline.compactCells());
        if (metric == DoraMetric.LEAD_TIME) {
          row.addAll(reviewTime(group).compactCells());
          growthNote(name, headline, group).ifPresent(note -> growthNotes.put(name, note));
        }
      }
      rows.add(row);
    }
    return new ResultTable(columns(), rows, shorten(growthNotes));
  }

  private List<Column> columns() {
    List<Column> columns = new ArrayList<>(List.of(Column.text(kind), Column.text("link")));
    for (DoraMetric metric : DoraMetric.values()) {
      String name = metric.name().toLowerCase(Locale.ROOT);
      String label = metric.explanation().title().toLowerCase(Locale.ROOT);
      columns.addAll(Headline.compactColumns(name, label, metric.explanation().unit()));
      if (metric == DoraMetric.LEAD_TIME) {
        columns.addAll(
            Headline.compactColumns("review_time", "time in review", ColumnUnit.SECONDS));
      }
    }
    return columns;
  }

  private List<JsonNode> trend(Group group, String column) {
    JsonNode values = group.total.path(column + "_trend");
    return IntStream.range(0, Math.min(MAX_PERIODS, filter.periods().size()))
        .mapToObj(period -> values.has(period) ? values.get(period) : NullNode.instance)
        .toList();
  }

  private Headline reviewTime(Group group) {
    Measurement current = measureReviewTime(group.total);
    return new Headline(
        Cell.none(),
        ColumnUnit.SECONDS,
        current,
        measureReviewTime(group.previous),
        current.describe(ColumnUnit.SECONDS, "pull request"),
        "",
        trend(group, REVIEW_TIME));
  }

  private static Measurement measureReviewTime(JsonNode row) {
    return new Measurement(
        row.has(REVIEW_TIME) ? Cell.of(row.get(REVIEW_TIME), ColumnUnit.SECONDS) : Cell.none(),
        row.path("pull_requests").asLong());
  }

  /** Says that a lead time grew notably, and names the part whose average grew most. */
  private static Optional<String> growthNote(String name, Headline leadTime, Group group) {
    if (leadTime.change().value().asLong() < NOTABLE_PERCENT
        || leadTime.sampleSize() < MIN_NOTABLE_CHANGES) {
      return Optional.empty();
    }
    String cause = "";
    double maxGrowth = 0;
    for (int i = 0; i < LEAD_TIME_PARTS.size(); i++) {
      JsonNode current = group.total.path("parts").path(i);
      JsonNode previous = group.previous.path("parts").path(i);
      double growth = current.asDouble() - previous.asDouble();
      if (current.isNumber() && previous.isNumber() && growth > maxGrowth) {
        maxGrowth = growth;
        cause =
            " %s grew most: from %s to %s on average."
                .formatted(
                    LEAD_TIME_PARTS.get(i),
                    Numbers.duration(previous.asDouble()),
                    Numbers.duration(current.asDouble()));
      }
    }
    return Optional.of(
        "The lead time of %s grew from %s to %s.%s"
            .formatted(
                name, leadTime.previous().cell().text(), leadTime.current().cell().text(), cause));
  }

  /** Keeps the first notes. One more note lists the names of the remaining groups. */
  private List<String> shorten(Map<String, String> notesByName) {
    List<String> notes = new ArrayList<>(notesByName.values().stream().limit(MAX_NOTES).toList());
    List<String> remainingNames = notesByName.keySet().stream().skip(MAX_NOTES).toList();
    if (!remainingNames.isEmpty()) {
      notes.add(
          "It also grew by half or more for %s: %s."
              .formatted(
                  Cell.count(remainingNames.size(), "other " + kind),
                  String.join(", ", remainingNames)));
    }
    return notes;
  }
}
