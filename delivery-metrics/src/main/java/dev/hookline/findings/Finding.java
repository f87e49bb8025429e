package dev.hookline.findings;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.Literals;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A shift in a metric, a service that has stopped deploying, or a CI job that is flaky or waits
 * long for a runner. The {@code v_findings} view documents the fields.
 */
record Finding(
    String kind,
    Subject subject,
    String metric,
    boolean isWorse,
    Instant since,
    Values values,
    Sentences sentences,
    Chart chart) {

  /**
   * Sorts deteriorations before improvements, then findings about a service before others, and then
   * by ascending p-value.
   */
  static final Comparator<Finding> BY_IMPORTANCE =
      Comparator.comparing((Finding finding) -> !finding.isWorse())
          .thenComparing(finding -> !finding.subject().kind().equals(Subject.SERVICE))
          .thenComparing(
              finding -> finding.values().pValue(), Comparator.nullsLast(Double::compare));

  record Values(
      Measure.Unit unit, @Nullable Double previous, double current, @Nullable Double pValue) {}

  record Sentences(String text, String stage, String detail) {}

  /** The weekly values of a finding's chart, with the Monday of each week. An empty week is NaN. */
  record Chart(List<String> mondays, List<Double> values) {}

  ObjectNode toJson() {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("kind", kind)
            .put("subject_kind", subject.kind())
            .put("subject", subject.name())
            .put("repo_id", subject.repoId())
            .put("metric", metric)
            .put("is_worse", isWorse)
            .put("since", Literals.TIME.format(since))
            .put("unit", values.unit().name().toLowerCase(Locale.ROOT))
            .put("previous_value", values.previous())
            .put("value", values.current())
            .put("p_value", values.pValue())
            .put("stage", sentences.stage())
            .put("text", sentences.text())
            .put("detail", sentences.detail());
    subject.services().forEach(json.putArray("services")::add);
    subject.teams().forEach(json.putArray("teams")::add);
    chart.mondays().forEach(json.putArray("weeks")::add);
    ArrayNode weeklyValues = json.putArray("weekly_values");
    chart.values().forEach(value -> weeklyValues.add(value.isNaN() ? null : value));
    return json;
  }
}
