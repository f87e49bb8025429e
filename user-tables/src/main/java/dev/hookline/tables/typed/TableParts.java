package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A snapshot of a table's active parts. Two snapshots show which rows are new, and where rows may
 * have been lost or changed.
 */
public record TableParts(List<Part> parts) {
  /** The query of the parts of all tables, with the columns {@code table} and {@code parts}. */
  public static final String QUERY =
      """
      SELECT table, groupArray(CAST(
          (partition_id, min_block_number, max_block_number, if(data_version = min_block_number, 0, data_version)),
          'Tuple(partition String, first Int64, last Int64, mutation Int64)')) AS parts
      FROM system.parts WHERE database = currentDatabase() AND startsWith(table, 'typed_') AND active AND rows > 0
      GROUP BY table""";

  /** The block numbers of a part, and that of its last mutation or 0. */
  public record Part(String partition, long first, long last, long mutation) {
    boolean continues(Part earlier) {
      return first <= earlier.first
          && earlier.last <= last
          && mutation <= Math.max(earlier.mutation, earlier.first);
    }
  }

  static TableParts read(ClickHouseClient client, String table) {
    Sql parts =
        Sql.of("SELECT any(parts) AS parts FROM (" + QUERY + ") WHERE table = {table:String}");
    return client.one(parts.bind("table", table), TableParts.class);
  }

  /**
   * Returns the ids of the partitions with a removed or mutated part. Inserts and merges do not
   * count, because they keep each block number in some part.
   */
  public Set<String> changedSince(TableParts earlier) {
    Map<String, List<Part>> byPartition =
        parts.stream().collect(Collectors.groupingBy(Part::partition));
    return earlier.parts.stream()
        .filter(
            old ->
                byPartition.getOrDefault(old.partition(), List.of()).stream()
                    .noneMatch(part -> part.continues(old)))
        .map(Part::partition)
        .collect(Collectors.toSet());
  }

  /**
   * Returns an SQL condition for the rows that were inserted after an earlier snapshot; empty if
   * this one has none. It has no upper bound, because a merge may replace a row by a later copy.
   */
  public Optional<Sql> insertsSince(TableParts earlier) {
    Map<String, Long> before = earlier.lastBlocks();
    List<String> grown =
        parts.stream()
            .filter(part -> part.last() > before.getOrDefault(part.partition(), -1L))
            .map(Part::partition)
            .distinct()
            .toList();
    return EventPosition.inserts(
        grown, id -> before.getOrDefault(id, -1L) + 1, id -> Long.MAX_VALUE);
  }

  private Map<String, Long> lastBlocks() {
    return parts.stream().collect(Collectors.toMap(Part::partition, Part::last, Math::max));
  }
}
