package dev.hookline.reports.panel;

import static dev.hookline.reports.panel.DoraMetric.DEPLOYMENT_FREQUENCY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.hookline.clients.Numbers;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.panel.Headline.Measurement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds a {@link Headline} for each DORA metric. If the data for a metric is missing, the metric
 * has no value, and a note explains why.
 */
final class DoraSummary {
  private static final double DAY = 86_400;
  private static final String GIT_NOTE =
      "Changes imported from git count from each commit's author date. The parts of their"
          + " lead time are not known. Connect GitHub, GitLab or Gitea to"
          + " measure them (docs/connect/providers.md).";

  private final JsonNode total;
  private final JsonNode previous;
  private final Function<String, List<JsonNode>> trendOfColumn;
  private final PanelFilter filter;

  /**
   * The number of days over which the deployment frequency is averaged. Days of the selected range
   * that lie before the first event or in the future do not count. The minimum is 7, or the length
   * of the range if that is shorter.
   */
  private final double days;

  /**
   * Creates a summary from two rows of metrics: {@code total} for the selected time range, and
   * {@code previous} for the range before it. The previous range is ignored if it begins before the
   * first event.
   *
   * @param trendOfColumn returns a column's value for each period (such as a week) of the selected
   *     range
   */
  DoraSummary(
      JsonNode total,
      JsonNode previous,
      Function<String, List<JsonNode>> trendOfColumn,
      PanelFilter filter,
      Instant now) {
    this.total = total;
    boolean isCovered =
        total.path("first_event").asLong() <= filter.range().previousFrom().getEpochSecond();
    this.previous = isCovered ? previous : NullNode.instance;
    this.trendOfColumn = trendOfColumn;
    this.filter = filter;
    long from = Math.max(filter.from().getEpochSecond(), total.path("first_event").asLong());
    long until = Math.min(filter.to().getEpochSecond(), now.getEpochSecond());
    this.days = Math.min(days(filter.from(), filter.to()), Math.max(7, (until - from) / DAY));
  }

  private static double days(Instant from, Instant to) {
    return Math.max(1, to.getEpochSecond() - from.getEpochSecond()) / DAY;
  }

  /** Creates a summary from the result rows of the {@code dora} panel. */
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

  /**
   * Returns a table with one row for each DORA metric. The verdicts come from {@link
   * VerdictLookup}.
   */
  ResultTable table(Map<String, JsonNode> verdicts) {
    return new ResultTable(
        Headline.columns(filter),
        Stream.of(DoraMetric.values()).map(metric -> headline(metric).row(verdicts)).toList(),
        notes());
  }

  /** Returns notes that say which data is missing, and how to supply it. */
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

  /**
   * Adjusts the result of a metric's {@link Explanation} to agree with this summary. For example,
   * the total of the deployment frequency becomes a rate per week.
   */
  ExplanationResult align(DoraMetric metric, ExplanationResult result) {
    Optional<MissingData> missing = MissingData.of(metric, total);
    if (missing.isPresent()) {
      return result.with(missing.get().label, List.of(missing.get().note(total)));
    }
    Headline headline = headline(metric);
    return switch (metric) {
      case DEPLOYMENT_FREQUENCY ->
          result.with(
              ValueFormat.PER_WEEK.cell(headline.current().value()).text()
                  + ", "
                  + headline.counts(),
              List.of());
      case LEAD_TIME -> result.with(result.total(), gitNotes());
      default -> result;
    };
  }

  Headline headline(DoraMetric metric) {
    Explanation explanation = metric.explanation();
    Measurement current = measure(metric, total, days);
    return new Headline(
        explanation.metric(),
        explanation.title(),
        explanation.unit(),
        current,
        measure(metric, previous, days(filter.range().previousFrom(), filter.from())),
        MissingData.of(metric, total).map(missing -> missing.label).orElse(counts(metric, current)),
        trendOfColumn.apply(metric.valueColumn));
  }

  private Measurement measure(DoraMetric metric, JsonNode row, double daysOfRow) {
    JsonNode value = row.path(metric.valueColumn);
    if (!value.isNumber() || MissingData.of(metric, total).isPresent()) {
      return Measurement.UNKNOWN;
    }
    return new Measurement(
        metric == DEPLOYMENT_FREQUENCY
            ? DoubleNode.valueOf(value.asDouble() / (daysOfRow / 7))
            : value,
        row.path(metric.objectsColumn).asLong());
  }

  private String counts(DoraMetric metric, Measurement current) {
    boolean isShortened = Math.ceil(days) < Math.round(days(filter.from(), filter.to()));
    long failures = total.path("failed_deployments").asLong();
    return switch (metric) {
      case DEPLOYMENT_FREQUENCY ->
          Cell.count(current.objects(), "deployment")
              + (isShortened ? " in " + Numbers.count(Math.ceil(days)) + " days" : "");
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
}
