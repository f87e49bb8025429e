package dev.hookline.maintenance.erasure;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A partition that has rows, and the block number of its newest insert. */
record PartitionHead(String table, String id, long lastBlock) {

  /** Returns the partitions of all tables, by the table's name. */
  static Map<String, List<PartitionHead>> all(ClickHouseClient clickHouse) {
    String sql =
        """
        SELECT table, partition_id AS id, max(max_block_number) AS last_block FROM system.parts
        WHERE database = currentDatabase() AND active AND rows > 0
        GROUP BY table, partition_id ORDER BY partition_id""";
    return clickHouse.list(Sql.of(sql), PartitionHead.class).stream()
        .collect(Collectors.groupingBy(PartitionHead::table));
  }
}
