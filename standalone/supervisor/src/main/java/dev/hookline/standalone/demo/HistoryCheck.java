package dev.hookline.standalone.demo;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of comparing what the demo sent with the rows in {@code v_events}. The audit cannot
 * make this comparison, because it only knows the records in Kafka.
 *
 * @param lost the identities of acknowledged deliveries that have no row
 * @param unexpected the identities that have a row, although they were refused or never sent
 */
record HistoryCheck(Set<String> lost, Set<String> unexpected) {

  private static final String STORED_IDENTITIES =
      """
      SELECT concat(org, ':', source, ':', event_id) FROM v_events
      WHERE received_at >= {start:DateTime64(3, 'UTC')}
      """;

  /**
   * Compares the deliveries that were sent with the rows that were received since {@code start}.
   */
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
