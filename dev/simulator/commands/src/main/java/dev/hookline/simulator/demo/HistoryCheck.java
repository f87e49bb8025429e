package dev.hookline.simulator.demo;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.simulator.traffic.SenderHistory;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the sender's history with the rows that analysts read. The audit cannot do that, because
 * it starts from Kafka's records.
 *
 * @param lost acknowledged deliveries without a row
 * @param unexpected deliveries that have a row, but were refused or never sent
 */
record HistoryCheck(Set<String> lost, Set<String> unexpected) {

  private static final String STORED_IDENTITIES =
      """
      SELECT concat(org, ':', source, ':', event_id) FROM v_events
      WHERE received_at >= {start:DateTime64(3, 'UTC')}
      """;

  /** Compares the history with the rows that were received since {@code start}. */
  static HistoryCheck read(SenderHistory history, ClickHouseClient analyst, Instant start) {
    String identities = analyst.text(Sql.of(STORED_IDENTITIES).bind("start", start), "TSV");
    return compare(history, identities.lines().collect(Collectors.toSet()));
  }

  static HistoryCheck compare(SenderHistory history, Set<String> storedIdentities) {
    Set<String> lost = new HashSet<>(history.acknowledged());
    lost.removeAll(storedIdentities);
    Set<String> unexpected = new HashSet<>(storedIdentities);
    unexpected.removeAll(history.possible());
    return new HistoryCheck(lost, unexpected);
  }
}
