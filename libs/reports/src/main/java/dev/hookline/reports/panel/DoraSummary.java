package dev.hookline.reports.panel;

import static dev.hookline.reports.panel.DoraMetric.DEPLOYMENT_FREQUENCY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.Numbers;
import dev.hookline.schema.Explanation;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts the DORA metrics into words: each with its counts, and none without data. */
final class DoraSummary {

  private static final double DAY = 86_400;
  private static final double WEEK = 7 * DAY;
  private static final double WEEKS_A_YEAR = 365.25 / 7;

  private static final String GIT_NOTE =
      "Changes imported from git count from each commit's author date. A squash hides coding and"
          + " review time, so the real lead time may be longer. Its parts are not known. Connect"
          + " GitHub or GitLab to measure them (docs/connect/providers.md).";

  /** Data without which a metric has no value. */
  private enum Missing {
    DEPLOYMENTS(
        "no deployments",
        "No production deployment is known for this time and filter. An import may still be"
            + " running: 'hookline logs worker' shows its progress. If there were"
            + " deployments, name their workflow, tags or releases under 'deployments' in the catalog"
            + " (docs/connect/catalog.md). Or report them to the API (docs/connect/api.md)."
            + " The page Setup and 'hookline catalog suggest' propose entries."),
    CHANGES(
        "no changes",
        "The deployments delivered no change that counts, so the lead time is unknown. A deployment"
            + " needs its repository and commit (docs/connect/api.md), and the repository must send"
            + " its pushes and pull requests. The column why_not of v_changes has each reason."),
    FAILURES(
        "no source of failures",
        "Failures are unknown: no incident, rollback or revert has ever been seen here."
            + " Name your incidents' labels or types under 'incidents' in the"
            + " catalog (docs/connect/catalog.md). Or connect PagerDuty, or report incidents to"
            + " the API (docs/connect/api.md).");

    private final String label;
    private final String note;

    Missing(String label, String note) {
      this.label = label;
      this.note = note;
    }
  }

  private final JsonNode rows;
  private final JsonNode total;
  private final JsonNode before;
  private final boolean isOneService;
  private final boolean isFirstWeek;
  private final double weeks;

  /** Such as " in 26 days"; empty if the frequency is about the whole time of the filter. */
  private final String divisor;

  /** Zero if the time before begins earlier than the organisation's events. */
  private final double weeksBefore;

  /** Takes the rows of the panel dora, and the filter that selected them. */
  DoraSummary(JsonNode rows, PanelFilter filter, Instant now) {
    this.rows = rows;
    this.total = span(rows, "total");
    this.before = span(rows, "before");
    // A team's filter leaves only some deployments of a service.
    this.isOneService = total.path("services").asLong() == 1 && filter.team().isEmpty();
    long from = filter.from().getEpochSecond();
    long to = filter.to().getEpochSecond();
    long firstEvent = total.path("first_event").asLong();
    // The time before the first event, and the future, say nothing about how often it deploys.
    long observed = Math.min(to, now.getEpochSecond()) - Math.max(from, firstEvent);
    this.isFirstWeek = Math.min(to, now.getEpochSecond()) - firstEvent < WEEK;
    double seconds = Math.min((double) Math.max(to - from, 1), Math.max(WEEK, (double) observed));
    long days = (long) Math.ceil(seconds / DAY);
    this.weeks = seconds / WEEK;
    this.divisor =
        days < Math.round((to - from) / DAY) ? " in " + Numbers.count((double) days) + " days" : "";
    this.weeksBefore = firstEvent > from - (to - from) ? 0 : (to - from) / WEEK;
  }

  /** Returns a row for each metric. */
  ResultTable table() {
    return new ResultTable(
        Headline.COLUMNS,
        Arrays.stream(DoraMetric.values()).map(metric -> headline(metric).cells()).toList(),
        notes());
  }

  /** Returns which data is missing, and how to supply it. */
  List<String> notes() {
    Stream<String> missing =
        Arrays.stream(DoraMetric.values())
            .flatMap(metric -> missing(metric).stream())
            .distinct()
            .map(one -> one.note);
    return Stream.concat(gitNotes().stream(), missing).toList();
  }

  private List<String> gitNotes() {
    return total.path("git_changes").asLong() > 0 ? List.of(GIT_NOTE) : List.of();
  }

  /** Makes the explanation of a DORA metric agree with its row. Others stay as they are. */
  ExplanationResult qualify(String name, ExplanationResult result) {
    for (DoraMetric metric : DoraMetric.values()) {
      if (metric.explanation().metric().equals(name)) {
        Optional<Missing> missing = missing(metric);
        if (missing.isPresent()) {
          return result.with("no data", List.of(missing.get().note));
        }
        if (metric == DoraMetric.LEAD_TIME && !gitNotes().isEmpty()) {
          return result.with(result.total(), gitNotes());
        }
        if (metric == DEPLOYMENT_FREQUENCY) {
          return result.with(value(metric, total, weeks).text() + ", " + counts(metric), List.of());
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
    double perYear = perWeek * WEEKS_A_YEAR;
    return perYear >= 12
        ? Numbers.count(perYear / 12) + " a month"
        : Numbers.count(perYear) + " a year";
  }

  /** Returns one metric with its comparison. */
  Headline headline(DoraMetric metric) {
    Cell value = value(metric, total, weeks);
    Cell previous = value(metric, before, weeksBefore);
    String counts = missing(metric).map(missing -> missing.label).orElse(counts(metric));
    double rated =
        metric == DEPLOYMENT_FREQUENCY
            ? total.path("deployment_days").asDouble() / weeks
            : value.value().asDouble();
    boolean isTooEarly = metric == DEPLOYMENT_FREQUENCY && isFirstWeek;
    String band = isOneService && !isTooEarly && value.value().isNumber() ? metric.band(rated) : "";
    ArrayNode trend = JsonNodeFactory.instance.arrayNode();
    for (JsonNode row : rows) {
      if (row.path("span").asText().equals("period")) {
        trend.add(value(metric, row, 1).value());
      }
    }
    Explanation explanation = metric.explanation();
    return new Headline(
        new Cell(TextNode.valueOf(explanation.metric()), explanation.title()),
        value,
        counts,
        previous,
        Cell.change(
            value.value(), previous.value(), explanation.unit(), metric.sample(total, before)),
        band,
        Cell.trend(trend));
  }

  private String counts(DoraMetric metric) {
    return metric.counts(total) + (metric == DEPLOYMENT_FREQUENCY ? divisor : "");
  }

  private Cell value(DoraMetric metric, JsonNode row, double weeksOfRow) {
    JsonNode value = row.path(metric.column);
    boolean isRate = metric == DEPLOYMENT_FREQUENCY;
    if (missing(metric).isPresent()
        || !row.hasNonNull(metric.column)
        || (isRate && weeksOfRow == 0)) {
      return Cell.none();
    }
    if (!isRate) {
      return Cell.of(value, metric.explanation().unit());
    }
    double perWeek = value.asDouble() / weeksOfRow;
    return new Cell(DoubleNode.valueOf(perWeek), frequency(perWeek));
  }

  private Optional<Missing> missing(DoraMetric metric) {
    // A change can be deployed by the second region of a rollout that counts in an earlier time.
    boolean hasChanges = metric == DoraMetric.LEAD_TIME && total.path("changes").asLong() > 0;
    if (total.path("deployments").asLong() == 0 && !hasChanges) {
      return Optional.of(Missing.DEPLOYMENTS);
    }
    if (metric == DoraMetric.LEAD_TIME && !hasChanges) {
      return Optional.of(Missing.CHANGES);
    }
    return metric.needsFailures() && total.path("failure_signs").asLong() == 0
        ? Optional.of(Missing.FAILURES)
        : Optional.empty();
  }

  private static JsonNode span(JsonNode rows, String span) {
    for (JsonNode row : rows) {
      if (row.path("span").asText().equals(span)) {
        return row;
      }
    }
    return NullNode.instance;
  }
}
