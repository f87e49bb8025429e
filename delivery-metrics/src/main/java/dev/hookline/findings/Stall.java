package dev.hookline.findings;

import dev.hookline.clients.Numbers;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether a service with undeployed changes has stopped deploying. A stall does not show up
 * as a shift in the lead time, because only deployed changes have a lead time. All times are in
 * epoch seconds.
 *
 * @param deployments the times of the service's deployments in the 26 weeks up to its last one,
 *     ascending
 * @param waiting the number of merged changes that are not deployed
 * @param oldestMerge when the oldest waiting change was merged
 * @param knownUntil the time up to which all deployments are known
 */
record Stall(Subject service, long[] deployments, long waiting, long oldestMerge, long knownUntil) {

  private static final int MIN_GAPS = 5;
  private static final int MIN_RATIO_TO_MEDIAN = 3;

  /**
   * Minimum ratio of the time since the last deployment to the longest earlier gap between
   * deployments. A pause that is only a little longer than earlier ones usually ends within days.
   */
  private static final double MIN_RATIO_TO_LONGEST = 1.5;

  /**
   * Minimum time from a service's first to its last deployment, so that a burst around a launch is
   * not taken as its usual frequency.
   */
  private static final long MIN_HISTORY_SECONDS = Duration.ofDays(14).toSeconds();

  /** Minimum time without a deployment, so that a service's first long weekend is not reported. */
  private static final long MIN_GAP_SECONDS = Duration.ofDays(4).toSeconds();

  /**
   * Returns a finding if the time since the last deployment is far longer than both the longest and
   * the median gap between deployments. A change must also have waited longer than the median gap,
   * so that a quiet service does not count as stalled as soon as something is merged.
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
