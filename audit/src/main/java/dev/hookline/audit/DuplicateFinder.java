package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Finds the identities that have several rows, of which at least one is at an audited offset. */
final class DuplicateFinder {
  private static final String HASHES =
      """
      SELECT sipHash64(org, source, event_id) AS hash FROM normalized_events WHERE ${candidates}
      GROUP BY hash HAVING count() > 1 AND max(${in_range})""";

  /**
   * Selects the audited rows, and the other rows with their sorting key. The id is needed only for
   * events without a time, and a set of ids would be costly.
   */
  private static final String SAME_KEY =
      """
      ((org, source, event_type, payload_time) IN (
          SELECT org, source, event_type, payload_time FROM normalized_events WHERE ${in_range} AND payload_time != 0)
      OR payload_time = 0 AND (org, source, event_type, event_id) IN (
          SELECT org, source, event_type, event_id FROM normalized_events WHERE ${in_range} AND payload_time = 0))""";

  /** Saves grouping all events. The set cannot spill to the disk, so it has a limit. */
  private static final String SAME_IDENTITY =
      "sipHash64(org, source, event_id) IN (SELECT sipHash64(org, source, event_id) FROM normalized_events WHERE ${in_range})";

  private static final int MAX_IDENTITIES = 1_000_000;

  private static final String DUPLICATES =
      """
      WITH ${in_range} AS is_audited, (event_type, payload_time) AS key, (kafka_partition, kafka_offset) AS position
      SELECT minIf(position, is_audited).1 AS in_partition, minIf(position, is_audited).2 AS at_offset,
          count() AS rows, length(groupUniqArray(key)) AS visible_rows, length(groupUniqArray(ingest_block)) AS blocks,
          length(groupUniqArrayIf(position, is_audited)) AS audited_offsets,
          countIf(is_audited) - length(groupUniqArrayIf(key, is_audited)) AS hidden_rows,
          countIf(is_audited AND late) - length(groupUniqArrayIf(key, is_audited AND late)) AS hidden_late_rows
      FROM normalized_events WHERE ${candidates} AND sipHash64(org, source, event_id) IN (${hashes})
      GROUP BY org, source, event_id HAVING rows > 1""";

  private static final String SETTINGS = " SETTINGS max_bytes_before_external_group_by = 500000000";

  /**
   * An identity with several rows, and the position of the first audited one.
   *
   * @param visibleRows those that remain with {@code FINAL}
   * @param blocks the number of inserts that wrote the rows
   * @param hiddenRows those at the audited offsets that {@code FINAL} hides
   */
  record Duplicate(
      int inPartition,
      long atOffset,
      long rows,
      long visibleRows,
      long blocks,
      long auditedOffsets,
      long hiddenRows,
      long hiddenLateRows) {

    String cause() {
      if (visibleRows > 1) {
        return "with different times or types: its sender changed them in a late resend";
      }
      return blocks == 1
          ? "in one block: it was accepted again, probably after its token was dropped"
          : "in " + blocks + " blocks: its record was read again";
    }
  }

  private DuplicateFinder() {}

  /**
   * Passes each such identity. For new records it uses the primary key, and so misses an older row
   * with another event type or payload time.
   */
  static void find(ClickHouseClient clickHouse, AuditScope scope, Consumer<Duplicate> reader) {
    UnaryOperator<String> complete =
        text ->
            Sql.of(text + SETTINGS)
                .with("hashes", HASHES)
                .with("candidates", candidates(scope))
                .text();
    Sql count = scope.query(complete.apply("SELECT count() FROM (${hashes})"));
    if (clickHouse.one(count, Long.class) > 0) {
      clickHouse.forEach(scope.query(complete.apply(DUPLICATES)), Duplicate.class, reader);
    }
  }

  private static String candidates(AuditScope scope) {
    if (scope.kind() == AuditScope.Kind.NEW) {
      return SAME_KEY;
    }
    return scope.offsets().size() <= MAX_IDENTITIES ? SAME_IDENTITY : "true";
  }
}
