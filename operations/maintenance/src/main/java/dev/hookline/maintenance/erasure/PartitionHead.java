package dev.hookline.maintenance.erasure;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A partition that has rows, and the block number of its newest insert. */
record PartitionHead(String id, long lastBlock) {

  /** Returns the partitions of all tables, by the table's name. */
  static Map<String, List<PartitionHead>> all(ClickHouseClient clickHouse) {
    Map<String, List<PartitionHead>> partitions = new HashMap<>();
    clickHouse.rows(
        """
        SELECT table, partition_id, max(max_block_number) FROM system.parts
        WHERE database = currentDatabase() AND active AND rows > 0
        GROUP BY table, partition_id ORDER BY partition_id""",
        row ->
            partitions
                .computeIfAbsent(row.get(0).asText(), table -> new ArrayList<>())
                .add(new PartitionHead(row.get(1).asText(), row.get(2).asLong())));
    return partitions;
  }
}
