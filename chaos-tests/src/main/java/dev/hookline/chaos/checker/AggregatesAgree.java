package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.PersonCell;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the hourly activity in {@code v_employee_metrics_hourly} and {@code
 * internal_employee_windows} against a recount of the events that were sent, and checks each
 * event's timestamps with {@link RowTimeCheck}. The recount includes only events that have a row in
 * {@code v_events}; {@link NoLoss} reports those that are missing.
 */
public final class AggregatesAgree implements Checker {

  /**
   * The column with an hour's average review latency. It is NULL if no review in that hour has a
   * known latency.
   */
  public static final String AVERAGE = "review_latency_avg_ms";

  private static final String HOURS = "v_employee_metrics_hourly";

  @Override
  public List<Violation> check(Observations observed) {
    Map<PersonCell, Long> hours = new HashMap<>();
    Map<PersonCell, Long> windows = new HashMap<>();
    List<Violation> violations = new ArrayList<>();
    Set<String> counted = new HashSet<>();
    for (EventRow row : observed.tables().events()) {
      DeliverySpec spec = observed.history().spec(row.identity()).orElse(null);
      if (spec == null || spec.expectation() != Expectation.ROW) {
        continue;
      }
      RowTimeCheck.errors(spec, observed.history().attempts(row.identity()), row)
          .forEach(error -> violations.add(violation(row.identity(), error)));
      if (counted.add(row.identity())
          && !spec.person().isEmpty()
          && !spec.contributions().isEmpty()) {
        add(hours, spec);
        if (!EventHours.isLate(spec, row.receivedAtMillis())) {
          add(windows, spec);
        }
      }
    }
    compareSums(HOURS, hours, observed.tables().hours(), violations);
    compareSums("internal_employee_windows", windows, observed.tables().windows(), violations);
    compareAverages(averages(hours), observed.tables().averages(), violations);
    return violations;
  }

  private static void add(Map<PersonCell, Long> cells, DeliverySpec spec) {
    long hour = EventHours.hourOf(spec.payloadTimeMillis());
    PersonCell events = new PersonCell(spec.org(), spec.source(), spec.person(), hour, "events");
    cells.merge(events, 1L, Long::sum);
    spec.contributions()
        .forEach((metric, amount) -> cells.merge(withMetric(events, metric), amount, Long::sum));
  }

  private static Map<PersonCell, Double> averages(Map<PersonCell, Long> sums) {
    Map<PersonCell, Double> averages = new HashMap<>();
    sums.forEach(
        (cell, count) -> {
          if (cell.metric().equals("review_latency_count") && count != 0) {
            double sum = sums.getOrDefault(withMetric(cell, "review_latency_ms"), 0L);
            averages.put(withMetric(cell, AVERAGE), sum / count);
          }
        });
    return averages;
  }

  private void compareSums(
      String view,
      Map<PersonCell, Long> recounted,
      Map<PersonCell, Long> stored,
      List<Violation> violations) {
    for (PersonCell cell : CellComparison.keys(List.of(recounted, stored))) {
      long expected = recounted.getOrDefault(cell, 0L);
      long actual = stored.getOrDefault(cell, 0L);
      if (actual != expected) {
        violations.add(violation(cell.toString(), view + " has " + actual + ", not " + expected));
      }
    }
  }

  private void compareAverages(
      Map<PersonCell, Double> recounted,
      Map<PersonCell, Double> stored,
      List<Violation> violations) {
    for (PersonCell cell : CellComparison.keys(List.of(recounted, stored))) {
      double expected = recounted.getOrDefault(cell, Double.NaN);
      double actual = stored.getOrDefault(cell, Double.NaN);
      if (!CellComparison.sameAverage(actual, expected)) {
        violations.add(violation(cell.toString(), HOURS + " has " + actual + ", not " + expected));
      }
    }
  }

  private static PersonCell withMetric(PersonCell cell, String metric) {
    return new PersonCell(cell.org(), cell.source(), cell.person(), cell.hourMillis(), metric);
  }
}
