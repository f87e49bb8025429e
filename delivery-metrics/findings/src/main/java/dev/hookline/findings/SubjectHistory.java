package dev.hookline.findings;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The last weeks of a service, a team or the organisation.
 *
 * @param measured the series of series.sql. Here a count still has an item for each change or
 *     deployment
 * @param silentWeeks the weeks in which the organisation has no event about code or deployments,
 *     and that no clone covers
 */
record SubjectHistory(Subject subject, Map<Measure, Series> measured, Set<Integer> silentWeeks) {

  /** This share of the work can move a median or a count far enough to look like a shift. */
  private static final double MAX_SHARE_OF_OTHER_SERVICES = 0.2;

  /** A split can miss the week in which a service begins or ends by this many weeks. */
  private static final int MARGIN_WEEKS = 2;

  Series series(Measure measure) {
    return measure.unit == Measure.Unit.COUNT ? count(measure) : items(measure);
  }

  Series items(Measure measure) {
    return measured.getOrDefault(measure, Series.empty(measure));
  }

  /**
   * Counts items by week. A week without items is a 0 only if it is known: after the first item,
   * before the last merge or deployment, and not in a silent week. Otherwise a new webhook, a
   * broken one or an old clone would look like a shift.
   */
  private Series count(Measure measure) {
    int first = Arrays.stream(items(measure).activeWeeks()).min().orElse(Series.WEEKS);
    int last =
        Stream.of(Measure.DEPLOYMENTS, Measure.MERGES)
            .flatMapToInt(activity -> Arrays.stream(items(activity).activeWeeks()))
            .max()
            .orElse(0);
    return items(measure).count(week -> week > first && week < last && !silentWeeks.contains(week));
  }

  /**
   * Returns whether the weeks before and from a week are about the same services. If they are not,
   * connecting or retiring a repository would look like a shift of its team.
   */
  boolean hasSameServicesAround(int week) {
    Series services = items(Measure.SERVICE);
    int early = Math.max(0, week - MARGIN_WEEKS);
    int late = Math.min(Series.WEEKS, week + MARGIN_WEEKS);
    return subject.kind().equals(Subject.SERVICE)
        || (isMostlyAmong(services.items(week, Series.WEEKS), services.items(0, early))
            && isMostlyAmong(services.items(0, week), services.items(late, Series.WEEKS)));
  }

  private static boolean isMostlyAmong(double[] items, double[] others) {
    double[] sorted = Arrays.stream(others).sorted().toArray();
    long missing =
        Arrays.stream(items).filter(item -> Arrays.binarySearch(sorted, item) < 0).count();
    return missing <= MAX_SHARE_OF_OTHER_SERVICES * items.length;
  }
}
