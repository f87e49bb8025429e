package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.simulator.traffic.SenderHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the sender's history with the rows that analysts read.
 *
 * @param lost acknowledged deliveries without a row
 * @param invented deliveries with a row that were refused or never sent
 * @param doubled deliveries with more than one row
 * @param windowed rows that were counted for a person in their hour
 * @param late rows that count for a person but arrived too late for their hour
 */
record HistoryCheck(
    List<String> lost, List<String> invented, List<String> doubled, long windowed, long late) {

  private static final String ROWS =
      """
      SELECT concat(org, ':', source, ':', event_id) AS identity, count(),
        countIf(person_id != '' AND notEmpty(contributions) AND NOT late),
        countIf(person_id != '' AND notEmpty(contributions) AND late)
      FROM v_events WHERE received_at >= fromUnixTimestamp64Milli(toInt64(%d), 'UTC')
      GROUP BY identity
      """;

  /** Compares the history with the rows that were received since {@code start}. */
  static HistoryCheck read(SenderHistory history, ClickHouseClient analyst, Instant start) {
    Map<String, Long> rows = new HashMap<>();
    long windowed = 0;
    long late = 0;
    for (String line : analyst.text(ROWS.formatted(start.toEpochMilli()), "TSV").lines().toList()) {
      String[] cells = line.split("\t", 4);
      rows.put(cells[0], Long.valueOf(cells[1]));
      windowed += Long.parseLong(cells[2]);
      late += Long.parseLong(cells[3]);
    }
    return compare(history, rows, windowed, late);
  }

  static HistoryCheck compare(
      SenderHistory history, Map<String, Long> rows, long windowed, long late) {
    List<String> lost = new ArrayList<>(history.acknowledged());
    lost.removeIf(rows::containsKey);
    Set<String> possible = history.possible();
    List<String> invented = new ArrayList<>(rows.keySet());
    invented.removeIf(possible::contains);
    List<String> doubled = new ArrayList<>(rows.keySet());
    doubled.removeIf(identity -> rows.get(identity) == 1);
    return new HistoryCheck(lost, invented, doubled, windowed, late);
  }

  /** Whether there are rows that must not be there, now or later. */
  boolean hasTooMany() {
    return !invented.isEmpty() || !doubled.isEmpty();
  }

  void into(ObjectNode json) {
    json.put("lost", lost.size());
    json.put("invented", invented.size());
    json.put("doubled", doubled.size());
    json.put("windowed", windowed);
    json.put("late", late);
  }
}
