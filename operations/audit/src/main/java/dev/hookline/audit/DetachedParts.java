package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records the detached parts of the tables that the job fills beside {@code normalized_events}.
 * These tables have no keys to be compared with, so a part counts as a loss until a repair of its
 * table resolves it, even if the part is dropped meanwhile.
 */
public final class DetachedParts {

  /** The tables that a recovery computes from the events alone. */
  public static final List<String> HOURLY_TABLES =
      List.of("events_by_hour", "employee_metrics_hourly");

  /** The tables that a recovery computes from the payloads. */
  public static final List<String> OBJECT_TABLES =
      ObjectTypes.all().stream().map(ObjectType::table).toList();

  /** All tables that are watched. */
  public static final List<String> TABLES =
      Stream.of(HOURLY_TABLES, OBJECT_TABLES, List.of("rejected_events", "event_keys"))
          .flatMap(List::stream)
          .toList();

  /**
   * A broken part is harmless if other parts have its first and last block, as after a power cut
   * during a merge. They must be older than the server's start, because a new part may reuse the
   * numbers or span the gap. That is known only until ClickHouse removes merged parts, after 8
   * minutes. A replicated table fetches a broken part again.
   */
  private static final String NEW_PARTS =
      """
      SELECT table, name, modification_time,
          reason <> '' AND arrayAll(block -> arrayExists(part -> block BETWEEN part.1 AND part.2, others),
              [assumeNotNull(min_block_number), assumeNotNull(max_block_number)])
      FROM system.detached_parts AS detached
      LEFT JOIN (
          SELECT table, partition_id, groupArray((min_block_number, max_block_number)) AS others FROM system.parts
          WHERE database = currentDatabase() AND table IN {tables:Array(String)} AND rows > 0
              AND (modification_time <= now() - uptime() OR uptime() > 480)
          GROUP BY table, partition_id) AS kept USING (table, partition_id)
      WHERE database = currentDatabase() AND table IN {tables:Array(String)}
          AND (reason = '' OR (startsWith(reason, 'broken') AND table NOT IN (
              SELECT name FROM system.tables WHERE database = currentDatabase() AND startsWith(engine, 'Replicated'))))
          AND (table, name, modification_time) NOT IN (SELECT table_name, part, modified_at FROM detached_part_checks)""";

  private static final String OPEN_PARTS =
      """
      SELECT table_name, part, modified_at, 1 FROM detached_part_checks FINAL
      WHERE NOT resolved AND table_name IN {tables:Array(String)}""";

  private static final String INSERT =
      """
      INSERT INTO detached_part_checks (table_name, part, modified_at, resolved) ${parts}
      SETTINGS async_insert = 0, join_use_nulls = 0""";

  private final ClickHouseClient writer;

  /** Creates an instance. It does not contact ClickHouse. */
  public DetachedParts(ClickHouseClient writer) {
    this.writer = writer;
  }

  /** Records the parts that were detached since the last call. Call it before a repair. */
  public void check() {
    try {
      insert(NEW_PARTS, TABLES);
    } catch (ClickHouseException e) {
      // The grant comes with an optional migration, and 'migrate' reports that it is missing.
      if (e.code() != ClickHouseException.ACCESS_DENIED) {
        throw e;
      }
    }
  }

  /** Returns the names of all tables that have detached parts; none without the optional grant. */
  public List<String> tables() {
    try {
      return writer.strings(
          Sql.of(
              "SELECT DISTINCT table FROM system.detached_parts WHERE database = currentDatabase() ORDER BY table"));
    } catch (ClickHouseException e) {
      if (e.code() == ClickHouseException.ACCESS_DENIED) {
        return List.of();
      }
      throw e;
    }
  }

  /** Closes the recorded losses of these tables, because they were repaired or accepted. */
  public void resolve(List<String> tables) {
    insert(OPEN_PARTS, tables);
  }

  private void insert(String parts, List<String> tables) {
    writer.execute(Sql.of(INSERT).with("parts", parts).bind("tables", tables));
  }
}
