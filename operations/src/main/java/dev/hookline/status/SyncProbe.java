package dev.hookline.status;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.WebhookLog;
import java.util.List;
import java.util.Optional;

/**
 * Warns about data that a power cut could lose, because it is neither replicated nor synced to
 * disk, and about Kafka replicas that are out of sync. There is no warning if Hookline lacks the
 * permission to read the table or topic settings.
 */
final class SyncProbe {

  /**
   * Selects the fsync settings that are off for any unreplicated table. A table's own value takes
   * precedence over the server's.
   */
  private static final String MISSING_SETTINGS =
      """
      SELECT DISTINCT s.name || ' = 1' AS setting
      FROM system.tables AS t CROSS JOIN system.merge_tree_settings AS s
      WHERE t.database = currentDatabase() AND endsWith(t.engine, 'MergeTree')
          AND NOT match(t.engine, '^(Replicated|Shared)')
          AND s.name IN ('fsync_after_insert', 'fsync_part_directory', 'min_rows_to_fsync_after_merge')
          AND NOT if(position(t.engine_full, s.name || ' = ') > 0,
              match(t.engine_full, s.name || ' = .?(1|true)([^0-9]|$)'), s.value IN ('1', 'true'))
      ORDER BY setting""";

  private SyncProbe() {}

  static Optional<String> checkTables(ClickHouseClient clickHouse) {
    try {
      List<String> missing = clickHouse.strings(Sql.of(MISSING_SETTINGS));
      if (missing.isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(
          "a power cut can lose rows: ClickHouse's tables have no replicas, and lack %s; see docs/install/servers.md#clickhouse"
              .formatted(String.join(", ", missing)));
    } catch (ClickHouseException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns a warning for each broker with out-of-sync replicas. Call {@link WebhookLog#lag} first,
   * because {@code log} learns the state of the replicas only when it reads the end offsets.
   */
  static List<String> checkReplicas(WebhookLog log, String topic) {
    return log.brokersOutOfSync().stream()
        .map(
            broker ->
                "Kafka's broker %d is not in sync, so partitions of %s have fewer in-sync replicas than replicas, and the next failure may stop them; check the broker and its network"
                    .formatted(broker, topic))
        .toList();
  }

  static Optional<String> checkTopic(WebhookLog log, String topic) {
    try {
      if (log.survivesPowerCut()) {
        return Optional.empty();
      }
      return Optional.of(
          "a power cut can lose acknowledged events: the topic %s has one replica, and lacks flush.messages=1; without HOOKLINE_SYNC=false, run 'hookline migrate', or restart the local stack"
              .formatted(topic));
    } catch (HooklineException e) {
      return Optional.empty();
    }
  }
}
