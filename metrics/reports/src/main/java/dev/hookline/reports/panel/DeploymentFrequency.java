package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.node.DoubleNode;
import dev.hookline.clients.Numbers;
import java.time.Instant;

/**
 * The number of weeks by which deployments are divided. The time before the organisation's first
 * event does not count, and neither does the future.
 *
 * @param previousWeeks 0 if the previous range starts before the first event
 * @param suffix such as " in 26 days"; empty if the whole selected range counts
 * @param isFirstWeek whether the range ends within a week of the first event
 */
record DeploymentFrequency(double weeks, double previousWeeks, String suffix, boolean isFirstWeek) {
  private static final double DAY = 86_400;
  private static final double WEEK = 7 * DAY;
  private static final double WEEKS_PER_YEAR = 365.25 / 7;

  static DeploymentFrequency of(PanelFilter filter, long firstEventSecond, Instant now) {
    long from = filter.from().getEpochSecond();
    long length = filter.to().getEpochSecond() - from;
    long previousFrom = filter.previousFrom().getEpochSecond();
    long observedUntil = Math.min(from + length, now.getEpochSecond());
    double observed = (double) (observedUntil - Math.max(from, firstEventSecond));
    double seconds = Math.min((double) Math.max(length, 1), Math.max(WEEK, observed));
    double days = Math.ceil(seconds / DAY);
    return new DeploymentFrequency(
        seconds / WEEK,
        firstEventSecond > previousFrom ? 0 : (from - previousFrom) / WEEK,
        days < Math.round(length / DAY) ? " in " + Numbers.count(days) + " days" : "",
        observedUntil - firstEventSecond < WEEK);
  }

  /** Returns the deployments per week, which are unknown for 0 weeks. */
  static Cell cell(double deployments, double weeks) {
    double perWeek = deployments / weeks;
    return weeks == 0 ? Cell.none() : new Cell(DoubleNode.valueOf(perWeek), format(perWeek));
  }

  /** Formats deployments per week, such as {@code 3 a day} or {@code 1.5 a month}. */
  static String format(double perWeek) {
    if (perWeek >= 14) {
      return Numbers.count(perWeek / 7) + " a day";
    }
    if (perWeek >= 1) {
      return Numbers.count(perWeek) + " a week";
    }
    double perYear = perWeek * WEEKS_PER_YEAR;
    return perYear >= 12
        ? Numbers.count(perYear / 12) + " a month"
        : Numbers.count(perYear) + " a year";
  }
}
