package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Notices from {@code system.parts} that a table may have lost rows. Inserts and merges keep each
 * block number in some part, so only a removed part or a mutation counts. Not thread-safe.
 */
final class PartWatcher {
  private static final String PARTS =
      """
      SELECT partition_id AS partition, min_block_number AS first, max_block_number AS last,
          if(data_version = min_block_number, 0, data_version) AS mutation
      FROM system.parts WHERE database = currentDatabase() AND table = {table:String} AND active AND rows > 0""";

  private record Part(String partition, long first, long last, long mutation) {
    boolean continues(Part earlier) {
      return first <= earlier.first
          && earlier.last <= last
          && mutation <= Math.max(earlier.mutation, earlier.first);
    }
  }

  private final ClickHouseClient client;
  private final String table;
  private List<Part> parts;

  PartWatcher(ClickHouseClient client, String table) {
    this.client = client;
    this.table = table;
    this.parts = read();
  }

  /** Returns the ids of the partitions that may have lost rows since the previous call. */
  Set<String> changedPartitions() {
    List<Part> earlier = parts;
    parts = read();
    Map<String, List<Part>> byPartition =
        parts.stream().collect(Collectors.groupingBy(Part::partition));
    return earlier.stream()
        .filter(
            old ->
                byPartition.getOrDefault(old.partition(), List.of()).stream()
                    .noneMatch(part -> part.continues(old)))
        .map(Part::partition)
        .collect(Collectors.toSet());
  }

  private List<Part> read() {
    return client.list(Sql.of(PARTS).bind("table", table), Part.class);
  }
}
