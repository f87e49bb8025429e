package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.objects.RowBinary;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Looks for the rows of records that have none at their own offset. Most of them are redeliveries,
 * whose row is at the offset of the first delivery.
 */
final class RowFinder {
  /** The index on {@code event_id} skips most rows only for this many ids. */
  private static final int MAX_IDS = 40;

  /** How far back the first search goes, in offsets. Each further search goes four times as far. */
  private static final long FIRST_DISTANCE = 20_000;

  private static final String ROWS =
      "SELECT " + StoredSlice.IDENTITY + ", ${in_range} FROM normalized_events WHERE ${rows}";

  /**
   * The first record of an identity whose row is sought.
   *
   * @param needsRow false if all its records were rejected, or its event was deleted
   */
  record Sought(String eventId, int partition, long offset, boolean needsRow) {}

  private final ClickHouseClient clickHouse;
  private final AuditScope scope;
  private final Map<Long, Sought> sought;
  private final Map<Long, Boolean> found = new HashMap<>();

  private RowFinder(ClickHouseClient clickHouse, AuditScope scope, Map<Long, Sought> sought) {
    this.clickHouse = clickHouse;
    this.scope = scope;
    this.sought = sought;
  }

  /**
   * Returns, for each identity that has a row, whether that row is within the audited offsets. Many
   * identities are first sought among the preceding offsets, so that only a loss or old
   * redeliveries make it read the ids of the whole table.
   *
   * @param sought by the hash of the identity; not empty
   */
  static Map<Long, Boolean> find(
      ClickHouseClient clickHouse, AuditScope scope, Map<Long, Sought> sought) {
    RowFinder finder = new RowFinder(clickHouse, scope, sought);
    finder.search();
    return finder.found;
  }

  private void search() {
    LongSummaryStatistics offsets =
        sought.values().stream().mapToLong(Sought::offset).summaryStatistics();
    for (long distance = FIRST_DISTANCE;
        missing().filter(Sought::needsRow).count() > MAX_IDS;
        distance *= 4) {
      if (distance > 4 * offsets.getMax() + FIRST_DISTANCE) {
        read(Sql.of("true")); // also the rows of an earlier topic
        return;
      }
      read(
          Sql.of("kafka_offset BETWEEN {first:Int64} AND {last:Int64}")
              .bind("first", offsets.getMin() - distance)
              .bind("last", offsets.getMax()));
    }
    List<String> ids =
        missing()
            .sorted(Comparator.comparing(record -> !record.needsRow()))
            .limit(MAX_IDS)
            .map(Sought::eventId)
            .toList();
    if (!ids.isEmpty()) {
      read(Sql.of("event_id IN {ids:Array(String)}").bind("ids", ids));
    }
  }

  private Stream<Sought> missing() {
    return sought.entrySet().stream()
        .filter(entry -> !found.containsKey(entry.getKey()))
        .map(Map.Entry::getValue);
  }

  private void read(Sql rows) {
    clickHouse.binaryRows(
        scope.query(Sql.of(ROWS).with("rows", rows)),
        in -> {
          long identity = RowBinary.readLong(in);
          boolean isAudited = in.readBoolean();
          if (sought.containsKey(identity)) {
            found.merge(identity, isAudited, Boolean::logicalOr);
          }
        });
  }
}
