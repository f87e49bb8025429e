package dev.hookline.status;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Optional;

/**
 * Warns about rows that a power cut could lose, because they are neither replicated nor synced to
 * disk. There is no warning if Hookline lacks the permission to read the tables' settings.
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
}
