package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Up to which insert each partition of {@code normalized_events} is visible.
 *
 * @param readAt in epoch milliseconds on ClickHouse's clock. The position covers every insert that
 *     had finished by then
 * @param server its UUID
 * @param serverStart in epoch seconds
 * @param lastBlocks the highest block number, by the partition's id
 */
public record EventPosition(
    long readAt,
    String server,
    long serverStart,
    boolean replicated,
    Map<String, Long> lastBlocks) {
  /** The start is computed from two values in whole seconds. */
  private static final int MAX_START_JITTER_SECONDS = 2;

  private static final String POSITION =
      """
      SELECT toUnixTimestamp64Milli(now64(3)) AS read_at, serverUUID() AS server, toInt64(now()) - uptime() AS server_start,
          toBool(max(startsWith(engine, 'Replicated'))) AS replicated,
          maxMap(map(partition_id, max_block_number)) AS last_blocks
      FROM system.parts WHERE database = currentDatabase() AND table = 'normalized_events' AND active AND rows > 0""";

  /** The name of a part, such as 202603_3_9_1, has its last block. */
  private static final String INSERTS =
      """
      _partition_id IN {partitions:Array(String)}
          AND toInt64(splitByChar('_', _part)[3]) >= {first_blocks:Array(Int64)}[${index}]
          AND _block_number >= {first_blocks:Array(Int64)}[${index}]
          AND _block_number < {next_blocks:Array(Int64)}[${index}]""";

  /** Returns the current position. No insert up to it becomes visible later. */
  public static EventPosition read(ClickHouseClient writer) {
    EventPosition position = writer.one(Sql.of(POSITION), EventPosition.class);
    if (position.replicated) {
      Replicas.awaitRunningInserts(writer, List.of("normalized_events"));
    }
    return position;
  }

  /** Returns an SQL condition for the parts that have no insert after this position. */
  public Sql coveredParts() {
    return Sql.of(
            "toInt64(splitByChar('_', _part)[3]) < {next_blocks:Array(Int64)}[indexOf({partitions:Array(String)}, _partition_id)]")
        .bind("partitions", List.copyOf(lastBlocks.keySet()))
        .bind("next_blocks", lastBlocks.keySet().stream().map(this::nextBlock).toList());
  }

  /**
   * Returns an SQL condition for the rows that were inserted after an earlier position, and up to
   * this one; empty if there are none. It reads no older part.
   */
  Optional<Sql> insertsSince(EventPosition earlier) {
    List<String> changed =
        lastBlocks.keySet().stream().filter(id -> nextBlock(id) > earlier.nextBlock(id)).toList();
    return inserts(changed, earlier::nextBlock, this::nextBlock);
  }

  /** Selects the blocks of some partitions, from {@code first} to before {@code next}. */
  static Optional<Sql> inserts(
      List<String> changed, Function<String, Long> first, Function<String, Long> next) {
    Sql inserts =
        Sql.of(INSERTS)
            .with("index", "indexOf({partitions:Array(String)}, _partition_id)")
            .bind("partitions", changed)
            .bind("first_blocks", changed.stream().map(first).toList())
            .bind("next_blocks", changed.stream().map(next).toList());
    return changed.isEmpty() ? Optional.empty() : Optional.of(inserts);
  }

  private long nextBlock(String partition) {
    return lastBlocks.getOrDefault(partition, -1L) + 1;
  }

  /** Returns false if rows may have vanished: by a crash, a failover or a truncation. */
  boolean continues(EventPosition earlier) {
    return server.equals(earlier.server)
        && Math.abs(serverStart - earlier.serverStart) <= MAX_START_JITTER_SECONDS
        && earlier.lastBlocks.keySet().stream()
            .allMatch(id -> nextBlock(id) >= earlier.nextBlock(id));
  }
}
