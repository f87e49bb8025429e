package dev.hookline.maintenance.recovery;

import dev.hookline.audit.DetachedPartTracker;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.DeletedRows.Columns;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.EventHours;
import dev.hookline.schema.PersonHours;
import dev.hookline.schema.objects.ObjectTable;
import java.util.List;
import java.util.stream.Collectors;

/** Repairs the tables that the job writes. The job must be stopped. Idempotent. */
final class EventTableRepair {

  private static final String DUPLICATES =
      """
      SELECT id, sum(rows) AS duplicates FROM (
          SELECT _partition_id AS id, toInt64(count()) AS rows FROM normalized_events GROUP BY id
          UNION ALL
          SELECT _partition_id AS id, -toInt64(count()) AS rows FROM normalized_events FINAL GROUP BY id)
      GROUP BY id HAVING duplicates > 0""";

  private static final String IS_ORPHAN =
      "sipHash64(org, source, event_id) NOT IN (SELECT sipHash64(org, source, event_id) FROM %s.normalized_events)";

  private static final String ORPHANS =
      """
      SELECT table, groupUniqArray(%d)(hex(sipHash64(org, source, event_id))) AS events
      FROM (%s) WHERE %s GROUP BY table""";

  /** The maximum number of event hashes to list in a deletion, so that they fit the statement. */
  private static final int MAX_LISTED_EVENTS = 3_000;

  private final ClickHouseClient writer;

  EventTableRepair(ClickHouseClient writer) {
    this.writer = writer;
  }

  private record Orphans(String table, List<String> events) {}

  /** Merges the partitions that hold an event twice, and returns how many rows that removed. */
  long removeDuplicates() {
    record Partition(String id, long duplicates) {}
    List<Partition> partitions = writer.list(Sql.of(DUPLICATES), Partition.class);
    Sql merge = Sql.of("OPTIMIZE TABLE normalized_events PARTITION ID {partition:String} FINAL");
    partitions.forEach(partition -> writer.execute(merge.bind("partition", partition.id())));
    return partitions.stream().mapToLong(Partition::duplicates).sum();
  }

  /**
   * Deletes the objects of events that are not stored. The job writes objects before their events,
   * so objects can remain when Kafka has lost their event. A source with a cut-off keeps them all,
   * because its objects outlive their events.
   */
  void removeOrphanedObjects() {
    String hasCutOff = DeletedRows.read(writer).of(Deletion.Kind.BEFORE).inScope(Columns.EVENTS);
    String isOrphan = IS_ORPHAN.formatted(writer.database()) + " AND NOT " + hasCutOff;
    String allObjects =
        ObjectTable.all(writer).values().stream()
            .map(
                table ->
                    "SELECT '%1$s' AS table, org, source, event_id FROM %1$s"
                        .formatted(table.name()))
            .collect(Collectors.joining(" UNION ALL "));
    Sql query = Sql.of(ORPHANS.formatted(MAX_LISTED_EVENTS + 1, allObjects, isOrphan));
    for (Orphans orphans : writer.list(query, Orphans.class)) {
      // Listing the events spares the deletion another scan of all events.
      String isListed = "hex(sipHash64(org, source, event_id)) IN " + Literals.of(orphans.events());
      Replicas.delete(
          writer,
          orphans.table(),
          orphans.events().size() <= MAX_LISTED_EVENTS ? isListed : isOrphan);
    }
  }

  /** Recomputes {@code events_by_hour} and {@code employee_metrics_hourly} from the events. */
  void recount() {
    // The worker may be deleting these events right now.
    String stays = "NOT " + DeletedRows.read(writer).condition(Columns.EVENTS);
    refill("events_by_hour", EventHours.recount(stays));
    refill("employee_metrics_hourly", PersonHours.recount(stays));
    new DetachedPartTracker(writer).resolve(DetachedPartTracker.HOURLY_TABLES);
  }

  private void refill(String table, String insert) {
    writer.text("TRUNCATE TABLE " + table, "TSV");
    writer.text(insert, "TSV");
  }
}
