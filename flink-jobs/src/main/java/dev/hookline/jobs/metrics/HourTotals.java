package dev.hookline.jobs.metrics;

import dev.hookline.provider.Metric;
import java.util.EnumMap;
import java.util.Map;

/**
 * The totals of one person in one hour. Do not rename or move this class, its components or the
 * constants of {@link Metric}, because checkpoints refer to them by name.
 *
 * @param events the number of events
 * @param sums by metric; absent if no event contributed to it
 */
public record HourTotals(long events, Map<Metric, Long> sums) {

  /** The totals of an hour without events. */
  public static final HourTotals NONE = new HourTotals(0, Map.of());

  /** Returns new totals that include one more event with these contributions. */
  public HourTotals plus(Map<Metric, Long> amounts) {
    Map<Metric, Long> added = new EnumMap<>(Metric.class);
    added.putAll(sums);
    amounts.forEach((metric, amount) -> added.merge(metric, amount, Long::sum));
    return new HourTotals(events + 1, added);
  }

  /** Returns the sum of one metric; 0 if no event contributed to it. */
  public long sum(Metric metric) {
    return sums.getOrDefault(metric, 0L);
  }
}
