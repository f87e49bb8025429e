package dev.hookline.reports.panel;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The five DORA metrics, with their columns in internal_dora_metrics and their bands. */
enum DoraMetric {
  DEPLOYMENT_FREQUENCY("deployments", "deployments"),
  LEAD_TIME("lead_time_median_seconds", "changes"),
  CHANGE_FAILURE_RATE("change_failure_rate", "deployments"),
  RECOVERY_TIME("recovery_median_seconds", "recoveries"),
  REWORK_RATE("rework_rate", "deployments");

  private static final List<String> BANDS = List.of("elite", "high", "medium", "low");
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;

  final String valueColumn;

  /** Counts the objects that the value is computed from. */
  final String objectsColumn;

  DoraMetric(String valueColumn, String objectsColumn) {
    this.valueColumn = valueColumn;
    this.objectsColumn = objectsColumn;
  }

  /** Returns the DORA metric that an explanation is about, if there is one. */
  static Optional<DoraMetric> of(Explanation explanation) {
    return Stream.of(values()).filter(metric -> metric.explanation().equals(explanation)).findAny();
  }

  Explanation explanation() {
    return Panels.explanations().get(name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /**
   * Returns the band of DORA's State of DevOps report of 2023, which has no bands for rework.
   *
   * @param value in seconds or as a share; for the frequency, the days a week with a deployment
   */
  String band(double value) {
    return switch (this) {
      case DEPLOYMENT_FREQUENCY -> bestBand(value >= 5, value >= 1, value >= 0.23);
      case LEAD_TIME -> bestBand(value < DAY, value < 7 * DAY, value < 30 * DAY);
      case CHANGE_FAILURE_RATE -> bestBand(value <= 0.05, value <= 0.1, value <= 0.15);
      case RECOVERY_TIME -> bestBand(value < HOUR, value < DAY, value < 7 * DAY);
      case REWORK_RATE -> "";
    };
  }

  private static String bestBand(boolean isElite, boolean isHigh, boolean isMedium) {
    return BANDS.get(List.of(isElite, isHigh, isMedium, true).indexOf(true));
  }
}
