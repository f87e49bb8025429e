package dev.hookline.findings;

import dev.hookline.clients.Numbers;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A service with changes that wait. Only finished changes have a lead time, so no shift shows that
 * it has stopped deploying. The times are in seconds since 1970.
 *
 * @param deployments its deployments in the 26 weeks up to its last one, ascending
 * @param waiting the number of merged changes that it has not deployed
 * @param oldestMerge when the first of them was merged
 * @param knownUntil until when a deployment would be known
 */
record Stall(Subject service, long[] deployments, long waiting, long oldestMerge, long knownUntil) {

  private static final int MIN_GAPS = 5;
  private static final int MIN_RATIO_TO_MEDIAN = 3;

  /** A gap that is only a little longer than the longest earlier gap usually ends within days. */
  private static final double MIN_RATIO_TO_LONGEST = 1.5;

  /** A burst of deployments, such as around a launch, is not a habit. */
  private static final long MIN_HISTORY_SECONDS = Duration.ofDays(14).toSeconds();

  /** A long weekend is no stall, even if it is the first that the service has seen. */
  private static final long MIN_GAP_SECONDS = Duration.ofDays(4).toSeconds();

  /**
   * Returns a finding if the running gap is far longer than the longest and the median gap. A
   * change must have waited for longer than the median: a quiet service is not stalled by its next
   * merge.
   */
  Optional<Finding> finding(Weeks weeks) {
    if (deployments.length <= MIN_GAPS
        || deployments[deployments.length - 1] - deployments[0] < MIN_HISTORY_SECONDS) {
      return Optional.empty();
    }
    double[] gaps =
        IntStream.range(1, deployments.length)
            .mapToDouble(i -> (double) (deployments[i] - deployments[i - 1]))
            .toArray();
    double usual = Measure.DEPLOY.summarize(gaps);
    double longest = Arrays.stream(gaps).max().orElseThrow();
    Instant last = Instant.ofEpochSecond(deployments[deployments.length - 1]);
    double gap = (double) (knownUntil - last.getEpochSecond());
    double limit = Math.max(MIN_RATIO_TO_LONGEST * longest, MIN_RATIO_TO_MEDIAN * usual);
    if (gap <= Math.max((double) MIN_GAP_SECONDS, limit) || knownUntil - oldestMerge <= usual) {
      return Optional.empty();
    }
    String text =
        "Since %s, %s has not deployed, and %s."
            .formatted(
                weeks.day(last),
                service.label(),
                waiting == 1
                    ? "1 change waits"
                    : Numbers.count((double) waiting) + " changes wait");
    String detail =
        "The gap is %s. It usually deploys every %s, and its longest gap was %s."
            .formatted(Numbers.duration(gap), Numbers.duration(usual), Numbers.duration(longest));
    return Optional.of(
        new Finding(
            "stall",
            service,
            "deployment-frequency",
            /* isWorse= */ true,
            last,
            new Finding.Values(Measure.Unit.SECONDS, usual, gap, null),
            new Finding.Sentences(text, "", detail),
            chart(weeks)));
  }

  /** Counts the deployments of each week. */
  private Finding.Chart chart(Weeks weeks) {
    return new Finding.Chart(
        weeks.mondaysFrom(0),
        IntStream.range(0, Series.WEEKS)
            .mapToObj(week -> countBefore(weeks.start(week + 1)) - countBefore(weeks.start(week)))
            .toList());
  }

  private double countBefore(Instant time) {
    return (double) Arrays.stream(deployments).filter(at -> at < time.getEpochSecond()).count();
  }
}
