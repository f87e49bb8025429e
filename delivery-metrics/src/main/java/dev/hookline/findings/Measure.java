package dev.hookline.findings;

import dev.hookline.clients.Numbers;
import java.util.Arrays;

/**
 * The quantity that a {@link Series} measures. {@code series.sql} refers to most constants by name.
 */
enum Measure {
  LEAD_TIME(Unit.SECONDS),
  CODING(Unit.SECONDS),
  PICKUP(Unit.SECONDS),
  REVIEW(Unit.SECONDS),
  DEPLOY(Unit.SECONDS),
  /** The wait for the first review, in working time. */
  FIRST_REVIEW(Unit.SECONDS),
  /** One value per deployment: 1 if it failed, and 0 otherwise. */
  FAILED(Unit.SHARE),
  /** The number of deployments in each week. */
  DEPLOYMENTS(Unit.COUNT),
  /** The number of changes merged in each week. */
  MERGES(Unit.COUNT),
  /** One value per reviewer of a pull request: a numeric id of the reviewer. */
  REVIEWER(Unit.SHARE),
  /** One value per deployment and per merged change: a numeric id of its service. */
  SERVICE(Unit.SHARE),
  /** The changed lines of a merged pull request. */
  SIZE(Unit.LINES),
  /** The median duration of the CI runs in each week. */
  RUN_TIME(Unit.SECONDS),
  QUEUE_TIME(Unit.SECONDS);

  /** The unit of a measure, which determines how its values are summarized and formatted. */
  enum Unit {
    SECONDS,
    LINES,
    SHARE,
    COUNT
  }

  final Unit unit;

  Measure(Unit unit) {
    this.unit = unit;
  }

  /**
   * Returns the mean for a share or a count, and the median for other units. Returns NaN if there
   * are no values.
   */
  double summarize(double[] items) {
    if (items.length == 0 || unit == Unit.SHARE || unit == Unit.COUNT) {
      return Arrays.stream(items).average().orElse(Double.NaN);
    }
    double[] sorted = items.clone();
    Arrays.sort(sorted);
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  String format(double value) {
    if (this == FIRST_REVIEW) {
      return Numbers.workingDuration(value);
    }
    return switch (unit) {
      case SECONDS -> Numbers.duration(value);
      case SHARE -> Numbers.decimal(100 * value, value < 0.1) + " %";
      case LINES, COUNT -> Numbers.count(value);
    };
  }
}
