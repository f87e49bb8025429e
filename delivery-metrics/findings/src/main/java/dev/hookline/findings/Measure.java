package dev.hookline.findings;

import dev.hookline.clients.Numbers;
import java.util.Arrays;

/** The quantity that a {@link Series} measures. series.sql refers to most constants by name. */
enum Measure {
  LEAD_TIME(Unit.SECONDS),
  CODING(Unit.SECONDS),
  PICKUP(Unit.SECONDS),
  REVIEW(Unit.SECONDS),
  DEPLOY(Unit.SECONDS),
  /** The wait for the first review, in working time. */
  FIRST_REVIEW(Unit.SECONDS),
  /** One item per deployment, which is 1 if the deployment failed and 0 otherwise. */
  FAILED(Unit.SHARE),
  /** One item per week, which is the number of deployments in that week. */
  DEPLOYMENTS(Unit.COUNT),
  /** One item per week, which is the number of changes merged in that week. */
  MERGES(Unit.COUNT),
  /** One item per reviewer of a pull request, which is a numeric id of the person. */
  REVIEWER(Unit.SHARE),
  /** One item per deployment and per merged change, which is a numeric id of its service. */
  SERVICE(Unit.SHARE),
  /** The changed lines of a merged pull request. */
  SIZE(Unit.LINES),
  /** One item per week, which is the median duration of that week's CI runs. */
  RUN_TIME(Unit.SECONDS),
  QUEUE_TIME(Unit.SECONDS);

  /** Says how items are summarized and shown. */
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

  /** Returns the mean of shares and counts, and otherwise the median. NaN without items. */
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
