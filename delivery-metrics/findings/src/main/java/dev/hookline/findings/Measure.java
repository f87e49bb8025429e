package dev.hookline.findings;

import dev.hookline.clients.Numbers;
import java.util.Arrays;

/** What the items of a {@link Series} are. series.sql selects most of them by their names. */
enum Measure {
  LEAD_TIME(Unit.SECONDS),
  CODING(Unit.SECONDS),
  PICKUP(Unit.SECONDS),
  REVIEW(Unit.SECONDS),
  DEPLOY(Unit.SECONDS),
  /** The wait for the first review, in working time. */
  FIRST_REVIEW(Unit.SECONDS),
  /** An item for each deployment: 1 if it failed, and otherwise 0. */
  FAILED(Unit.SHARE),
  /** An item for each week: its number of deployments. */
  DEPLOYMENTS(Unit.COUNT),
  /** An item for each week: its number of merged changes. */
  MERGES(Unit.COUNT),
  /** An item for each reviewer of a pull request: a number that stands for the person. */
  REVIEWER(Unit.SHARE),
  /** An item for each deployment and merged change: a number that stands for its service. */
  SERVICE(Unit.SHARE),
  /** The changed lines of a merged pull request. */
  SIZE(Unit.LINES),
  /** An item for each week: the median of its CI runs. */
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
