package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.Tables.EventRow;
import dev.hookline.chaos.checker.Tables.LedgerRow;
import dev.hookline.chaos.checker.Tables.PersonCell;
import dev.hookline.chaos.checker.Tables.RejectedRow;
import dev.hookline.chaos.checker.Tables.TypeCell;
import dev.hookline.chaos.checker.Tables.TypeCount;
import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A mutable history with its tables. {@link #event} updates all of them, as a correct product does.
 */
final class Fixture {

  static final long HOUR = 3_600_000;
  static final long DAY = 24 * HOUR;

  /** 2026-03-02T10:30:00Z. */
  static final long NOW = 1_772_447_400_000L;

  final List<Intent> intents = new ArrayList<>();
  final List<Attempt> attempts = new ArrayList<>();
  final List<EventRow> physical = new ArrayList<>();
  final List<EventRow> events = new ArrayList<>();
  final List<LedgerRow> ledger = new ArrayList<>();
  final Map<PersonCell, Long> hours = new HashMap<>();
  final Map<PersonCell, Long> windows = new HashMap<>();
  final Map<PersonCell, Double> averages = new HashMap<>();
  final Map<TypeCell, TypeCount> eventsByHour = new HashMap<>();
  final List<RejectedRow> rejected = new ArrayList<>();
  final Map<String, Long> sizes = new HashMap<>(Map.of("checkpoint bytes", 1_000L));
  final Map<String, Long> limits = new HashMap<>(Map.of("checkpoint bytes", 1_000L));
  double drainSeconds = 12;

  Observations observations() {
    return new Observations(
        History.of(intents, attempts),
        new Tables(physical, events, ledger, hours, windows, averages, eventsByHour, rejected),
        new Measurements(drainSeconds, 60, sizes, limits));
  }

  static Intent intent(
      String identity, Fate fate, long happened, String person, Map<String, Long> contributions) {
    String[] parts = identity.split(":", 3);
    return new Intent(
        identity,
        parts[0],
        parts[1],
        "pull_request",
        "body-of-" + identity,
        "json-of-" + identity,
        1_000 + identity.length(),
        happened,
        fate,
        person,
        contributions);
  }

  Fixture attempt(String identity, Outcome outcome, int status) {
    int number = (int) attempts.stream().filter(o -> o.identity().equals(identity)).count() + 1;
    attempts.add(new Attempt(identity, number, 1, NOW - 10, NOW + number, outcome, status, ""));
    return this;
  }

  /** Adds a delivery with one attempt and its row. */
  Fixture event(Intent intent, boolean late, Outcome outcome) {
    intents.add(intent);
    attempt(intent.identity(), outcome, outcome == Outcome.OK ? 202 : 0);
    return row(intent, late, "block-1");
  }

  /** Adds a row and its aggregates, but no delivery. */
  Fixture row(Intent intent, boolean late, String block) {
    EventRow row = rowOf(intent, late, block);
    physical.add(row);
    events.add(row);
    ledger.add(new LedgerRow(block, intent.identity()));
    count(row, intent, late);
    return this;
  }

  static EventRow rowOf(Intent intent, boolean late, String block) {
    return new EventRow(
        intent.identity(),
        intent.eventType(),
        intent.bodyHash(),
        intent.payloadHash(),
        intent.payloadBytes(),
        intent.payloadTimeMillis() == 0 ? NOW : intent.payloadTimeMillis(),
        NOW,
        late,
        block);
  }

  private void count(EventRow row, Intent intent, boolean late) {
    long hour = row.eventTimeMillis() / HOUR * HOUR;
    TypeCell type = new TypeCell(intent.org(), intent.source(), intent.eventType(), hour);
    TypeCount before = eventsByHour.getOrDefault(type, new TypeCount(0, 0));
    long bytes = Math.round(before.averagePayloadBytes() * before.events()) + row.payloadSize();
    eventsByHour.put(
        type, new TypeCount(before.events() + 1, (double) bytes / (before.events() + 1)));
    if (intent.person().isEmpty() || intent.contributions().isEmpty()) {
      return;
    }
    Map<String, Long> amounts = new HashMap<>(intent.contributions());
    amounts.put("events", 1L);
    amounts.forEach(
        (metric, amount) -> {
          PersonCell cell = cell(intent, hour, metric);
          hours.merge(cell, amount, Long::sum);
          if (!late) {
            windows.merge(cell, amount, Long::sum);
          }
        });
    double reviews = hours.getOrDefault(cell(intent, hour, "review_latency_count"), 0L);
    long latency = hours.getOrDefault(cell(intent, hour, "review_latency_ms"), 0L);
    averages.put(
        cell(intent, hour, "review_latency_avg_ms"), reviews == 0 ? Double.NaN : latency / reviews);
  }

  static PersonCell cell(Intent intent, long hour, String metric) {
    return new PersonCell(intent.org(), intent.source(), intent.person(), hour, metric);
  }
}
