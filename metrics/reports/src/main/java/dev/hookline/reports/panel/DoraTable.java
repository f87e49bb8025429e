package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.reports.panel.Headline.Measurement;
import dev.hookline.reports.panel.ResultTable.Column;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Turns the rows of internal_dora_groups into one row for each service or team, sorted by name. "no
 * team" is the last row.
 *
 * @param kind {@code service} or {@code team}: the column with the names
 */
record DoraTable(String kind, PanelFilter filter, Instant now) {

  /** The maximum length of a trend. It bounds the response for hundreds of services. */
  static final int MAX_PERIODS = 32;

  private static final String FIRST_REVIEW = "first_review_median_seconds";
  private static final Explanation EXPLANATION = Panels.explanations().get("time-to-first-review");
  private static final Comparator<String> ORDER =
      Comparator.<String, Boolean>comparing(PanelFilter.NO_TEAM::equals)
          .thenComparing(Comparator.naturalOrder());

  /** The rows of one service or team. A range without activity has a missing node. */
  private record Group(JsonNode total, JsonNode previous) {}

  ResultTable table(JsonNode data, Verdicts verdicts) {
    Map<String, ObjectNode> spansByName = new TreeMap<>(ORDER);
    for (JsonNode row : data) {
      spansByName
          .computeIfAbsent(row.path(kind).asText(), name -> JsonNodeFactory.instance.objectNode())
          .set(row.path("span").asText(), row);
    }
    List<List<Cell>> rows = new ArrayList<>();
    for (String name : spansByName.keySet()) {
      Group group =
          new Group(spansByName.get(name).path("total"), spansByName.get(name).path("before"));
      DoraSummary summary =
          new DoraSummary(group.total, group.previous, column -> trend(group, column), filter, now);
      List<Cell> row = new ArrayList<>(List.of(Cell.of(name), Cell.of(kind + ":" + name)));
      for (DoraMetric metric : DoraMetric.values()) {
        row.addAll(summary.headline(metric).compactCells(verdicts.of(name)));
        if (metric == DoraMetric.LEAD_TIME) {
          row.addAll(firstReview(group).compactCells(verdicts.of(name)));
        }
      }
      rows.add(row);
    }
    return new ResultTable(columns(), rows);
  }

  private List<Column> columns() {
    List<Column> columns = new ArrayList<>(List.of(Column.text(kind), Column.text("link")));
    for (DoraMetric metric : DoraMetric.values()) {
      columns.addAll(Headline.compactColumns(metric.explanation()));
      if (metric == DoraMetric.LEAD_TIME) {
        columns.addAll(Headline.compactColumns(EXPLANATION));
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

  private Headline firstReview(Group group) {
    Measurement current = measureFirstReview(group.total);
    return new Headline(
        Cell.of(EXPLANATION.metric()),
        EXPLANATION.unit(),
        current,
        measureFirstReview(group.previous),
        current.describe(EXPLANATION.unit(), "review"),
        "",
        trend(group, FIRST_REVIEW));
  }

  private static Measurement measureFirstReview(JsonNode row) {
    return new Measurement(
        row.has(FIRST_REVIEW) ? Cell.of(row.get(FIRST_REVIEW), EXPLANATION.unit()) : Cell.none(),
        row.path("pull_requests").asLong());
  }
}
