package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.schema.Explanation;
import dev.hookline.schema.Panels;
import java.util.List;
import java.util.Locale;

/** One of the five DORA metrics: its column in internal_dora_metrics, its counts and its bands. */
enum DoraMetric {
  DEPLOYMENT_FREQUENCY("deployments"),
  LEAD_TIME("lead_time_median_seconds"),
  CHANGE_FAILURE_RATE("change_failure_rate"),
  RECOVERY_TIME("recovery_median_seconds"),
  REWORK_RATE("rework_rate");

  private static final List<String> BANDS = List.of("elite", "high", "medium", "low");
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;

  final String column;

  DoraMetric(String column) {
    this.column = column;
  }

  Explanation explanation() {
    return Panels.explanations().get(name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /** Returns whether it says nothing unless failures are reported. */
  boolean needsFailures() {
    return this != DEPLOYMENT_FREQUENCY && this != LEAD_TIME;
  }

  /**
   * Returns the band of DORA's State of DevOps report of 2023, which has none for rework.
   *
   * @param value in seconds or as a share; for the frequency, the days a week with a deployment
   */
  String band(double value) {
    return switch (this) {
      case DEPLOYMENT_FREQUENCY -> first(value >= 5, value >= 1, value >= 0.23);
      case LEAD_TIME -> first(value < DAY, value < 7 * DAY, value < 30 * DAY);
      case CHANGE_FAILURE_RATE -> first(value <= 0.05, value <= 0.1, value <= 0.15);
      case RECOVERY_TIME -> first(value < HOUR, value < DAY, value < 7 * DAY);
      case REWORK_RATE -> "";
    };
  }

  /** Returns what a row's value is based on, such as {@code 5 of 55 deployments}. */
  String counts(JsonNode row) {
    String deployments = count(row.path("deployments"), "deployment");
    JsonNode failed = row.path("failed_deployments");
    return switch (this) {
      case DEPLOYMENT_FREQUENCY -> deployments;
      case LEAD_TIME ->
          row.path("changes").asLong() == 0
              ? "no changes"
              : "median of " + count(row.path("changes"), "change");
      case CHANGE_FAILURE_RATE -> of(failed, deployments);
      case RECOVERY_TIME ->
          failed.asLong() == 0
              ? "no known failure"
              : of(row.path("recoveries"), count(failed, "failure")) + " recovered";
      case REWORK_RATE -> of(row.path("rework_deployments"), deployments);
    };
  }

  /** Returns how many objects a comparison of two rows rests on. */
  long sample(JsonNode row, JsonNode before) {
    String objects =
        switch (this) {
          case LEAD_TIME -> "changes";
          case RECOVERY_TIME -> "recoveries";
          default -> "deployments";
        };
    long earlier = before.path(objects).asLong();
    // A fall from 40 deployments to 2 is no chance.
    return this == DEPLOYMENT_FREQUENCY ? earlier : Math.min(earlier, row.path(objects).asLong());
  }

  private static String first(boolean elite, boolean high, boolean medium) {
    return BANDS.get(List.of(elite, high, medium, true).indexOf(true));
  }

  private static String of(JsonNode part, String whole) {
    return Numbers.count(part.asDouble()) + " of " + whole;
  }

  private static String count(JsonNode number, String noun) {
    return Cell.count(number.asLong(), noun);
  }
}
