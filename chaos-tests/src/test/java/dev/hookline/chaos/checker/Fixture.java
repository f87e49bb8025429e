package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.LedgerRow;
import dev.hookline.chaos.checker.TableContents.PersonCell;
import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A mutable senders' history with the matching ClickHouse tables. {@link #event} updates both as a
 * correct pipeline would.
 */
final class Fixture {

  static final long HOUR = 3_600_000;
  static final long DAY = 24 * HOUR;

  /** 2026-03-02T10:30:00Z. */
  static final long NOW = 1_772_447_400_000L;

  final List<DeliverySpec> specs = new ArrayList<>();
  final List<Attempt> attempts = new ArrayList<>();
  final List<EventRow> physical = new ArrayList<>();
  final List<EventRow> events = new ArrayList<>();
  final List<LedgerRow> ledger = new ArrayList<>();
  final Map<PersonCell, Long> hours = new HashMap<>();
  final Map<PersonCell, Long> windows = new HashMap<>();
  final Map<PersonCell, Double> averages = new HashMap<>();
  final Map<TypeCell, TypeCount> eventsByHour = new HashMap<>();
  final List<RejectedRow> rejected = new ArrayList<>();

  Observations observations() {
    return new Observations(
        SenderHistory.of(specs, attempts),
        new TableContents(
            physical, events, ledger, hours, windows, averages, eventsByHour, rejected));
  }

  static DeliverySpec spec(
      String identity,
      Expectation expectation,
      long happened,
      String person,
      Map<String, Long> contributions) {
    String[] parts = identity.split(":", 3);
    return new DeliverySpec(
        identity,
        parts[0],
        parts[1],
        "pull_request",
        "body-of-" + identity,
        "json-of-" + identity,
        1_000 + identity.length(),
        happened,
        expectation,
        person,
        contributions);
  }

  Fixture attempt(String identity, AttemptOutcome outcome, int status) {
    int number = (int) attempts.stream().filter(o -> o.identity().equals(identity)).count() + 1;
    attempts.add(new Attempt(identity, number, 1, NOW - 10, NOW + number, outcome, status, ""));
    return this;
  }

  /** Adds a delivery with one attempt and its row. */
  Fixture event(DeliverySpec spec, boolean late, AttemptOutcome outcome) {
    specs.add(spec);
    attempt(spec.identity(), outcome, outcome == AttemptOutcome.OK ? 202 : 0);
    return row(spec, late, "block-1");
  }

  /** Adds a row and its aggregates, but no delivery. */
  Fixture row(DeliverySpec spec, boolean late, String block) {
    EventRow row = rowOf(spec, late, block);
    physical.add(row);
    events.add(row);
    ledger.add(new LedgerRow(block, spec.identity()));
    count(row, spec, late);
    return this;
  }

  static EventRow rowOf(DeliverySpec spec, boolean late, String block) {
    return new EventRow(
        spec.identity(),
        spec.eventType(),
        spec.bodyHash(),
        spec.payloadHash(),
        spec.payloadBytes(),
        spec.payloadTimeMillis() == 0 ? NOW : spec.payloadTimeMillis(),
        NOW,
        late,
        block);
  }

  private void count(EventRow row, DeliverySpec spec, boolean late) {
    long hour = row.eventTimeMillis() / HOUR * HOUR;
    TypeCell type = new TypeCell(spec.org(), spec.source(), spec.eventType(), hour);
    TypeCount before = eventsByHour.getOrDefault(type, new TypeCount(0, 0));
    long bytes = Math.round(before.averagePayloadBytes() * before.events()) + row.payloadSize();
    eventsByHour.put(
        type, new TypeCount(before.events() + 1, (double) bytes / (before.events() + 1)));
    if (spec.person().isEmpty() || spec.contributions().isEmpty()) {
      return;
    }
    Map<String, Long> amounts = new HashMap<>(spec.contributions());
    amounts.put("events", 1L);
    amounts.forEach(
        (metric, amount) -> {
          PersonCell cell = cell(spec, hour, metric);
          hours.merge(cell, amount, Long::sum);
          if (!late) {
            windows.merge(cell, amount, Long::sum);
          }
        });
    double reviews = hours.getOrDefault(cell(spec, hour, "review_latency_count"), 0L);
    long latency = hours.getOrDefault(cell(spec, hour, "review_latency_ms"), 0L);
    averages.put(
        cell(spec, hour, "review_latency_avg_ms"), reviews == 0 ? Double.NaN : latency / reviews);
  }

  static PersonCell cell(DeliverySpec spec, long hour, String metric) {
    return new PersonCell(spec.org(), spec.source(), spec.person(), hour, metric);
  }
}
