package dev.hookline.findings;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The last weeks of a service, a team or the organisation.
 *
 * @param measured the series of series.sql. Here a count still has an item for each change or
 *     deployment
 */
record SubjectHistory(Subject subject, Map<Measure, Series> measured) {

  Series series(Measure measure) {
    return measure.unit == Measure.Unit.COUNT ? count(measure) : items(measure);
  }

  Series items(Measure measure) {
    return measured.getOrDefault(measure, Series.empty(measure));
  }

  /**
   * Counts items by week. A week without items is a 0 only if it is known: after the first item,
   * and before the last merge or deployment. Otherwise a new webhook, a broken one or an old clone
   * would look like a shift.
   */
  private Series count(Measure measure) {
    int first = Arrays.stream(items(measure).activeWeeks()).min().orElse(Series.WEEKS);
    int last =
        Stream.of(Measure.DEPLOYMENTS, Measure.MERGES)
            .flatMapToInt(activity -> Arrays.stream(items(activity).activeWeeks()))
            .max()
            .orElse(0);
    return items(measure).countBetween(first, last);
  }
}
