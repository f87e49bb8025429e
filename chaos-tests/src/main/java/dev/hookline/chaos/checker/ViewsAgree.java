package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the materialized views. The counts in {@code v_events_by_hour} must match both {@code
 * v_events} and the senders' history, with each event counted once. The views must also have
 * received exactly the events that are in {@code v_events}.
 */
public final class ViewsAgree implements Checker {

  private static final TypeCount NONE = new TypeCount(0, Double.NaN);

  @Override
  public List<Violation> check(Observations observed) {
    Map<TypeCell, List<Long>> sizesByRows = new HashMap<>();
    Map<TypeCell, List<Long>> sizesByHistory = new HashMap<>();
    Set<String> counted = new HashSet<>();
    for (EventRow row : observed.tables().events()) {
      if (counted.add(row.identity())) {
        add(sizesByRows, row);
        // A row that the history does not expect is reported by other checkers, so it is counted
        // here with its stored values.
        observed
            .history()
            .spec(row.identity())
            .filter(spec -> spec.expectation() == Expectation.ROW)
            .ifPresentOrElse(
                spec -> add(sizesByHistory, spec, row), () -> add(sizesByHistory, row));
      }
    }
    List<Violation> violations = new ArrayList<>();
    Map<TypeCell, TypeCount> view = observed.tables().eventsByHour();
    for (TypeCell cell : CellComparison.keys(List.of(sizesByRows, sizesByHistory, view))) {
      TypeCount actual = view.getOrDefault(cell, NONE);
      TypeCount rows = count(sizesByRows.getOrDefault(cell, List.of()));
      TypeCount history = count(sizesByHistory.getOrDefault(cell, List.of()));
      if (!matches(actual, rows) || !matches(actual, history)) {
        String text =
            "v_events_by_hour has %s, the rows %s, the history %s".formatted(actual, rows, history);
        violations.add(violation(cell.toString(), text));
      }
    }
    checkLedger(observed.tables(), violations);
    return violations;
  }

  private void checkLedger(TableContents tables, List<Violation> violations) {
    Set<String> missing = TableContents.identities(tables.events());
    Set<String> unexpected = new TreeSet<>();
    tables.ledger().forEach(row -> unexpected.add(row.identity()));
    unexpected.removeAll(missing);
    tables.ledger().forEach(row -> missing.remove(row.identity()));
    missing.forEach(id -> violations.add(violation(id, "is in v_events but reached no view")));
    unexpected.forEach(id -> violations.add(violation(id, "reached a view but not v_events")));
  }

  private static void add(Map<TypeCell, List<Long>> sizes, EventRow row) {
    String[] identity = row.identity().split(":", 3);
    long hour = EventHours.hourOf(row.eventTimeMillis());
    TypeCell cell = new TypeCell(identity[0], identity[1], row.eventType(), hour);
    sizes.computeIfAbsent(cell, key -> new ArrayList<>()).add(row.payloadSize());
  }

  private static void add(Map<TypeCell, List<Long>> sizes, DeliverySpec spec, EventRow row) {
    long hour = EventHours.hourOf(EventHours.eventTime(spec, row.receivedAtMillis()));
    TypeCell cell = new TypeCell(spec.org(), spec.source(), spec.eventType(), hour);
    sizes.computeIfAbsent(cell, key -> new ArrayList<>()).add(spec.payloadBytes());
  }

  /** Counts events and averages their sizes. The average leaves out events without a payload. */
  private static TypeCount count(List<Long> sizes) {
    var average = sizes.stream().mapToLong(Long::longValue).filter(size -> size > 0).average();
    return new TypeCount(sizes.size(), average.orElse(Double.NaN));
  }

  private static boolean matches(TypeCount actual, TypeCount expected) {
    return actual.events() == expected.events()
        && CellComparison.sameAverage(actual.averagePayloadBytes(), expected.averagePayloadBytes());
  }
}
