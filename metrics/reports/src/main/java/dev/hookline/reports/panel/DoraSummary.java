package dev.hookline.reports.panel;

import static dev.hookline.reports.panel.DoraMetric.DEPLOYMENT_FREQUENCY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.Numbers;
import dev.hookline.reports.panel.Headline.Measurement;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The DORA metrics as headlines. A metric that lacks data has a note instead of a value. */
final class DoraSummary {
  private static final String GIT_NOTE =
      "Changes imported from git count from each commit's author date. A squash hides coding and"
          + " review time, and a lightweight tag hides the wait after its commit. So the real lead"
          + " time may be longer. Its parts are not known. Connect GitHub, GitLab or Gitea to"
          + " measure them (docs/connect/providers.md).";

  private final JsonNode total;
  private final JsonNode previous;
  private final Function<String, List<JsonNode>> trendOfColumn;
  private final PanelFilter filter;
  private final DeploymentFrequency frequency;

  /** DORA's bands apply to a whole service. A team filter leaves only some of its deployments. */
  private final boolean hasBands;

  /**
   * Takes the rows of the selected range and of the previous range.
   *
   * @param trendOfColumn returns a column's value in each period
   */
  DoraSummary(
      JsonNode total,
      JsonNode previous,
      Function<String, List<JsonNode>> trendOfColumn,
      PanelFilter filter,
      Instant now) {
    this.total = total;
    this.previous = previous;
    this.trendOfColumn = trendOfColumn;
    this.filter = filter;
    this.frequency = DeploymentFrequency.of(filter, total.path("first_event").asLong(), now);
    this.hasBands = total.path("services").asLong() == 1 && filter.team().isEmpty();
  }

  /** Takes the rows of the panel dora. */
  static DoraSummary of(JsonNode rows, PanelFilter filter, Instant now) {
    return new DoraSummary(
        rowsOfSpan(rows, "total").findFirst().orElse(NullNode.instance),
        rowsOfSpan(rows, "before").findFirst().orElse(NullNode.instance),
        column -> rowsOfSpan(rows, "period").map(row -> row.get(column)).toList(),
        filter,
        now);
  }

  private static Stream<JsonNode> rowsOfSpan(JsonNode rows, String span) {
    return rows.valueStream().filter(row -> row.path("span").asText().equals(span));
  }

  /** Returns a row for each metric. */
  ResultTable table(Map<String, Cell> verdicts) {
    return new ResultTable(
        Headline.columns(filter),
        Stream.of(DoraMetric.values()).map(metric -> headline(metric).row(verdicts)).toList(),
        notes());
  }

  /** Returns which data is missing, and how to supply it. */
  List<String> notes() {
    Stream<String> missingData =
        Stream.of(DoraMetric.values())
            .flatMap(metric -> MissingData.of(metric, total).stream())
            .distinct()
            .map(missing -> missing.note(total));
    return Stream.concat(gitNotes().stream(), missingData).toList();
  }

  private List<String> gitNotes() {
    return total.path("git_changes").asLong() > 0 ? List.of(GIT_NOTE) : List.of();
  }

  /** Gives the explanation of a metric the same total and notes as its headline. */
  ExplanationResult align(DoraMetric metric, ExplanationResult result) {
    Optional<MissingData> missing = MissingData.of(metric, total);
    if (missing.isPresent()) {
      return result.with(missing.get().label, List.of(missing.get().note(total)));
    }
    Headline headline = headline(metric);
    return switch (metric) {
      case DEPLOYMENT_FREQUENCY ->
          result.with(headline.current().cell().text() + ", " + headline.counts(), List.of());
      case LEAD_TIME -> result.with(result.total(), gitNotes());
      default -> result;
    };
  }

  Headline headline(DoraMetric metric) {
    Explanation explanation = metric.explanation();
    Measurement current = measure(metric, total, frequency.weeks());
    return new Headline(
        new Cell(TextNode.valueOf(explanation.metric()), explanation.title()),
        explanation.unit(),
        current,
        measure(metric, previous, frequency.previousWeeks()),
        MissingData.of(metric, total).map(missing -> missing.label).orElse(counts(metric, current)),
        band(metric, current.cell().value()),
        trend(metric));
  }

  /** Formats no value: a table of 200 services has tens of thousands of them. */
  private List<JsonNode> trend(DoraMetric metric) {
    List<JsonNode> values = trendOfColumn.apply(metric.valueColumn);
    if (MissingData.of(metric, total).isPresent()) {
      return Collections.nCopies(values.size(), NullNode.instance);
    }
    return metric == DEPLOYMENT_FREQUENCY
        ? values.stream().<JsonNode>map(value -> DoubleNode.valueOf(value.asDouble())).toList()
        : values;
  }

  private Measurement measure(DoraMetric metric, JsonNode row, double weeks) {
    Cell cell =
        row.hasNonNull(metric.valueColumn)
            ? cell(metric, row.get(metric.valueColumn), weeks)
            : Cell.none();
    return new Measurement(cell, row.path(metric.objectsColumn).asLong());
  }

  private Cell cell(DoraMetric metric, JsonNode value, double weeks) {
    if (MissingData.of(metric, total).isPresent()) {
      return Cell.none();
    }
    return metric == DEPLOYMENT_FREQUENCY
        ? DeploymentFrequency.cell(value.asDouble(), weeks)
        : Cell.of(value, metric.explanation().unit());
  }

  private String counts(DoraMetric metric, Measurement current) {
    long failures = total.path("failed_deployments").asLong();
    return switch (metric) {
      case DEPLOYMENT_FREQUENCY -> Cell.count(current.objects(), "deployment") + frequency.suffix();
      case LEAD_TIME -> current.describe(ColumnUnit.SECONDS, "change");
      case CHANGE_FAILURE_RATE, REWORK_RATE -> current.describe(ColumnUnit.SHARE, "deployment");
      case RECOVERY_TIME ->
          failures == 0
              ? "no known failure"
              : "%s of %s recovered"
                  .formatted(
                      Numbers.count((double) current.objects()), Cell.count(failures, "failure"));
    };
  }

  private String band(DoraMetric metric, JsonNode value) {
    if (!hasBands || !value.isNumber()) {
      return "";
    }
    if (metric != DEPLOYMENT_FREQUENCY) {
      return metric.band(value.asDouble());
    }
    double deploymentDaysPerWeek = total.path("deployment_days").asDouble() / frequency.weeks();
    return frequency.isFirstWeek() ? "" : metric.band(deploymentDaysPerWeek);
  }
}
