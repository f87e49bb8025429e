package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * Reads and updates the {@code event_keys} table, which has a hash of each event that was ever
 * stored, and compares it with {@code normalized_events} to find vanished events. It reads no
 * payloads, and ClickHouse spills the keys to disk if necessary.
 */
final class EventKeyStore {

  /**
   * Selects, for each event key, whether the event is stored, expected to be stored, or lost. Keys
   * that were inserted after the comparison began never count as lost, because the query does not
   * read both tables at the same instant and could miss their events.
   */
  private static final String KEYS =
      """
      SELECT month, event_key, min(payload_time) AS time, max(is_event) AS is_stored,
          countIf(NOT is_event AND accepted_writes = 0) AS writes,
          writes > max(accepted_writes) AS is_expected,
          is_expected AND NOT is_stored AND NOT max(is_new) AS is_lost
      FROM (
          SELECT toYYYYMM(payload_time) AS month, payload_time, event_key, false AS is_event, accepted_writes,
              _block_number >= {next_blocks:Array(Int64)}[indexOf({key_months:Array(UInt32)}, month)] AS is_new
          FROM event_keys FINAL WHERE _partition_id IN {partitions:Array(String)}
          UNION ALL
          SELECT toYYYYMM(payload_time), payload_time, sipHash64(org, source, event_id), true, 0, false
          FROM normalized_events WHERE _partition_id IN {partitions:Array(String)})
      GROUP BY month, event_key""";

  private static final String NEXT_BLOCKS =
      """
      SELECT toUInt32(partition_id) AS month, max(max_block_number) + 1 AS block FROM system.parts
      WHERE database = currentDatabase() AND table = 'event_keys' AND active GROUP BY month""";

  private static final String COMPARE =
      """
      SELECT month, countIf(is_lost) AS lost, countIf(NOT is_expected AND NOT is_stored) AS accepted,
          countIf(is_stored AND NOT is_expected) AS unrecorded
      FROM (${keys}) GROUP BY month ORDER BY month
      SETTINGS max_bytes_before_external_group_by = 250000000""";

  private static final String INSERT =
      """
      INSERT INTO event_keys (ingest_block, payload_time, event_key, accepted_writes)
      SELECT {block:UUID}, time, event_key, ${accepted_writes} FROM (${keys}) WHERE ${condition}
      SETTINGS max_bytes_before_external_group_by = 250000000, max_partitions_per_insert_block = 0,
          insert_deduplicate = 0, async_insert = 0""";

  /**
   * The differences between {@code normalized_events} and {@code event_keys} in one month.
   *
   * @param accepted vanished events whose loss the operator has accepted
   * @param unrecorded stored events that have no key, or that have reappeared after their loss was
   *     accepted
   */
  record Difference(long month, long lost, long accepted, long unrecorded) {}

  private record NextBlock(long month, long block) {}

  private final ClickHouseClient clickHouse;

  EventKeyStore(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /**
   * Compares the events of the given months with their keys. Months without any data are omitted.
   */
  List<Difference> compare(Collection<Long> months) {
    return clickHouse.list(Sql.of(COMPARE).with("keys", keys(months)), Difference.class);
  }

  /**
   * Adds a key for each stored event that has none. A restore from a backup can leave such events,
   * because it does not trigger the materialized view that writes the keys.
   */
  void recordStored(Collection<Long> months) {
    insert(months, "is_stored AND NOT is_expected", "0");
  }

  /**
   * Accepts the loss of the vanished events in these months, so that they are no longer reported.
   * If such an event is stored again and vanishes again, that is a new loss.
   */
  void acceptLost(Collection<Long> months) {
    insert(months, "is_lost", "writes");
  }

  private void insert(Collection<Long> months, String condition, String acceptedWrites) {
    clickHouse.execute(
        Sql.of(INSERT)
            .with("keys", keys(months))
            .with("condition", condition)
            .with("accepted_writes", acceptedWrites)
            .bind("block", UUID.randomUUID()));
  }

  private Sql keys(Collection<Long> months) {
    List<NextBlock> next = clickHouse.list(Sql.of(NEXT_BLOCKS), NextBlock.class);
    return Sql.of(KEYS)
        .bind("partitions", months.stream().map(String::valueOf).toList())
        .bind("key_months", next.stream().map(NextBlock::month).toList())
        .bind("next_blocks", next.stream().map(NextBlock::block).toList());
  }
}
