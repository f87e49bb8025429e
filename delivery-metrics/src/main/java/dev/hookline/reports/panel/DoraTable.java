package dev.hookline.reports.panel;

import static dev.hookline.panels.ColumnUnit.WORKING_SECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ResultTable;
import dev.hookline.panels.ResultTable.Column;
import dev.hookline.reports.panel.Headline.Measurement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts the rows of {@code internal_dora_groups} into a table with one row for each service or
 * team. The rows are sorted by name, with "no team" last.
 *
 * @param kind {@code service} or {@code team}, which is also the column that holds the names
 */
record DoraTable(String kind, PanelFilter filter, Instant now) {

  /**
   * The maximum number of periods in a trend. It limits the size of the response when there are
   * hundreds of services.
   */
  static final int MAX_PERIODS = 32;

  private static final String FIRST_REVIEW = "first_review_median_seconds";
  private static final Comparator<String> ORDER =
      Comparator.<String, Boolean>comparing(PanelFilter.NO_TEAM::equals)
          .thenComparing(Comparator.naturalOrder());

  ResultTable table(JsonNode data, VerdictLookup verdicts) {
    Map<String, List<Headline>> metricsByName = new TreeMap<>(ORDER);
    for (JsonNode row : data) {
      // A service or team that was active only in the previous range gets a row without values.
      if (row.path("span").asText().equals("total")) {
        metricsByName.put(row.path(kind).asText(), metrics(row));
      } else {
        metricsByName.computeIfAbsent(row.path(kind).asText(), name -> metrics(NullNode.instance));
      }
    }
    List<Column> columns = new ArrayList<>(List.of(Column.text(kind), Column.text("link")));
    for (Headline metric : metrics(NullNode.instance)) {
      columns.addAll(columns(metric));
    }
    List<List<Cell>> rows = new ArrayList<>();
    for (String name : metricsByName.keySet()) {
      List<Cell> row = new ArrayList<>(List.of(Cell.of(name), Cell.of(kind + ":" + name)));
      for (Headline metric : metricsByName.get(name)) {
        row.addAll(metric.cells(verdicts.of(name)));
      }
      rows.add(row);
    }
    return new ResultTable(columns, rows);
  }

  private static List<Column> columns(Headline headline) {
    String name = headline.metric().replace('-', '_');
    return List.of(
        new Column(name, headline.title().toLowerCase(Locale.ROOT), headline.unit()),
        new Column(name + "_counts", "based on", null),
        new Column(name + "_verdict", "finding", null),
        new Column(name + "_trend", "trend", null));
  }

  /**
   * Returns the six metrics of one service or team in column order: the five DORA metrics, with the
   * wait for the first review inserted after the lead time.
   */
  private List<Headline> metrics(JsonNode total) {
    DoraSummary summary =
        new DoraSummary(total, NullNode.instance, column -> trend(total, column), filter, now);
    Measurement wait =
        new Measurement(total.path(FIRST_REVIEW), total.path("pull_requests").asLong());
    Headline firstReview =
        new Headline(
            "time-to-first-review",
            "Wait for the first review",
            WORKING_SECONDS,
            wait,
            Measurement.UNKNOWN,
            wait.describe(WORKING_SECONDS, "review"),
            trend(total, FIRST_REVIEW));
    List<Headline> metrics =
        new ArrayList<>(Stream.of(DoraMetric.values()).map(summary::headline).toList());
    metrics.add(2, firstReview);
    return metrics;
  }

  private List<JsonNode> trend(JsonNode total, String column) {
    JsonNode values = total.path(column + "_trend");
    return IntStream.range(0, Math.min(MAX_PERIODS, filter.range().periods().size()))
        .mapToObj(period -> values.has(period) ? values.get(period) : NullNode.instance)
        .toList();
  }
}
