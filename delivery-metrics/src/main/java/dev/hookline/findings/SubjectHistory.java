package dev.hookline.findings;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The weekly series of a service, a team or the organisation.
 *
 * @param measured the series as {@code series.sql} returns them, with one value for each deployment
 *     or merge instead of weekly counts
 * @param silentWeeks the indexes of the weeks in which the organisation has no data about code or
 *     deployments, such as those between an import and the first webhook
 */
record SubjectHistory(Subject subject, Map<Measure, Series> measured, Set<Integer> silentWeeks) {

  /**
   * Maximum share of the merges and deployments that may come from services that are active only
   * before, or only after, a shift. A larger share could itself be the cause of the shift.
   */
  private static final double MAX_SHARE_OF_OTHER_SERVICES = 0.2;

  /**
   * If a service's activity starts or ends within this many weeks of a shift, the service counts as
   * active on only one side of the shift.
   */
  private static final int MARGIN_WEEKS = 2;

  Series series(Measure measure) {
    return measure.unit == Measure.Unit.COUNT ? count(measure) : items(measure);
  }

  Series items(Measure measure) {
    return measured.getOrDefault(measure, Series.empty(measure));
  }

  /**
   * Returns the weekly number of deployments or merges. Weeks whose data may be incomplete stay
   * empty: the first and the last active week, those outside them, and the {@code silentWeeks}.
   * Otherwise a new or broken webhook, or an old clone, would look like a shift.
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
   * Returns whether mostly the same services are active before and after the given week. If they
   * are not, connecting or retiring a repository would look like a shift of its team.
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
