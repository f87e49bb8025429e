package dev.hookline.reports.panel;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The five DORA metrics, with their columns in the {@code internal_dora_metrics} view. */
enum DoraMetric {
  DEPLOYMENT_FREQUENCY("deployments", "deployments"),
  LEAD_TIME("lead_time_median_seconds", "changes"),
  CHANGE_FAILURE_RATE("change_failure_rate", "deployments"),
  RECOVERY_TIME("recovery_median_seconds", "recoveries"),
  REWORK_RATE("rework_rate", "deployments");

  final String valueColumn;

  /** The column with the number of objects (such as deployments) behind the metric's value. */
  final String objectsColumn;

  DoraMetric(String valueColumn, String objectsColumn) {
    this.valueColumn = valueColumn;
    this.objectsColumn = objectsColumn;
  }

  /** Returns the DORA metric that an {@link Explanation} explains, if there is one. */
  static Optional<DoraMetric> of(Explanation explanation) {
    return Stream.of(values()).filter(metric -> metric.explanation().equals(explanation)).findAny();
  }

  Explanation explanation() {
    return Panels.explanations().get(name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }
}
