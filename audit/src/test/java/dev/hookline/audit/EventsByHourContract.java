package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.schema.MigratedDatabase;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the hourly event counts when blocks are inserted once and repeatedly, with merges stopped.
 */
abstract class EventsByHourContract {

  private static final String BY_HOUR =
      "SELECT event_type, formatDateTime(hour, '%H:%i'), events, payload_size_avg FROM"
          + " v_events_by_hour ORDER BY event_type, hour";
  private static final UUID FIRST = new UUID(1, 1);
  private static final UUID SECOND = new UUID(1, 2);
  private static final List<String> ROWS =
      List.of(row("push", "a", "10:20:00", 10), row("push", "b", "10:59:59.999", 20));

  private ClickHouseClient writer;

  /** Returns a client with all privileges for a migrated database without rows. */
  protected abstract ClickHouseClient emptyDatabase();

  @BeforeEach
  void stopMerges() {
    writer = emptyDatabase();
    run("SYSTEM STOP MERGES normalized_events");
  }

  @Test
  void eventsAreCountedByTheHourInWhichTheyHappened() {
    insert(FIRST, ROWS);
    insert(SECOND, List.of(row("push", "c", "11:00:00", 30), row("star", "d", "10:00:00", 7)));
    assertThat(rows(BY_HOUR))
        .containsExactly("push 10:00 2 15", "push 11:00 1 30", "star 10:00 1 7");
    assertThat(differing()).isEqualTo("3 0 0");
  }

  @Test
  void aBlockResentWithItsTokenIsCountedOnce() {
    insert(FIRST, ROWS);
    insert(FIRST, ROWS);
    assertThat(rows("SELECT count() FROM normalized_events")).containsExactly("2");
    assertThat(rows("SELECT count() FROM events_by_hour")).containsExactly("1");
    assertThat(rows(BY_HOUR)).containsExactly("push 10:00 2 15");
  }

  @Test
  void aBlockResentAfterItsTokenExpiredIsCountedOnce() {
    for (String table : List.of("normalized_events", "events_by_hour")) {
      run("ALTER TABLE " + table + " MODIFY SETTING non_replicated_deduplication_window = 0");
    }
    insert(FIRST, ROWS);
    insert(FIRST, ROWS);
    assertThat(rows("SELECT count() FROM normalized_events"))
        .as("physical rows")
        .containsExactly("4");
    assertThat(rows(BY_HOUR)).containsExactly("push 10:00 2 15");
    assertThat(differing()).isEqualTo("1 0 0");
  }

  @Test
  void rowsReplayedIntoAnotherBlockAreOvercountedAndTheAuditReportsIt() {
    insert(FIRST, ROWS);
    insert(SECOND, ROWS);
    assertThat(rows(BY_HOUR)).containsExactly("push 10:00 4 15");
    assertThat(differing()).isEqualTo("1 0 1");
    assertThat(summary(10).examples())
        .contains(
            "2024-05-01T10:00Z acme github push: the rows say 2 events of 15 bytes on average, the"
                + " view says 4 of 15");

    refill();
    assertThat(rows(BY_HOUR)).as("filled again").containsExactly("push 10:00 2 15");
  }

  @Test
  void anUndercountedCellDiffers() {
    insert(FIRST, ROWS);
    run("TRUNCATE TABLE events_by_hour");
    assertThat(differing()).isEqualTo("1 0 1");
  }

  @Test
  void aWrongAverageWithTheCorrectCountDiffers() {
    insert(FIRST, ROWS);
    run(
        "INSERT INTO events_by_hour SELECT org, source, event_type, hour, ingest_block, events,"
            + " arrayReduce('avgState', [toUInt64(1)]) FROM events_by_hour");
    assertThat(differing()).isEqualTo("1 0 1");
  }

  @Test
  void aBlockWithAnEventBeyondTheAuditedOffsetsIsNotCompared() {
    insert(FIRST, ROWS);
    insert(SECOND, List.of(row("star", "d", "10:00:00", 7)));
    run("TRUNCATE TABLE events_by_hour");
    assertThat(summary(1).cells()).isZero();
  }

  @Test
  void aPartialAuditComparesItsHoursHoweverManyThereAre() {
    for (int count : List.of(0, 1, 3_000, 20_000)) {
      run(
          "INSERT INTO normalized_events (event_id, event_time, ingest_block) SELECT toString(number), toDateTime(3600 * number), toUUID('%s') FROM numbers(%d) WHERE toString(number) NOT IN (SELECT event_id FROM normalized_events)"
              .formatted(UUID.randomUUID(), count));
      assertThat(comparison(10, AuditScope.Kind.SINCE).compareEventHours().counts())
          .isEqualTo(new AuditReport.Aggregates(count, 0, 0));
    }
  }

  @Test
  void theAverageSizeIgnoresEmptyPayloads() {
    insert(FIRST, List.of(row("ping", "a", "10:00:00", 0)));
    assertThat(rows(BY_HOUR)).containsExactly("ping 10:00 1 NULL");
    insert(SECOND, List.of(row("ping", "b", "10:00:00", 40), row("ping", "c", "10:00:00", 0)));
    assertThat(rows(BY_HOUR)).containsExactly("ping 10:00 3 40");
    assertThat(
            rows(
                "SELECT count(), payload_size_avg FROM v_events_by_hour WHERE event_type ="
                    + " 'none' GROUP BY payload_size_avg"))
        .isEmpty();
    assertThat(differing()).isEqualTo("1 0 0");
  }

  /** Fills the table again, as a recovery does. */
  private void refill() {
    run("TRUNCATE TABLE events_by_hour");
    run(
        "INSERT INTO events_by_hour SELECT org, source, event_type,"
            + " toStartOfHour(event_time, 'UTC') AS hour, ingest_block, count(),"
            + " avgStateIf(payload_size, payload_size > 0) FROM v_events"
            + " GROUP BY org, source, event_type, hour, ingest_block SETTINGS insert_deduplicate = 0");
  }

  /** Inserts like the sink: one block, whose deduplication token is also in each row. */
  private void insert(UUID block, List<String> rows) {
    run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, payload_time,"
            + " event_time, payload_size, kafka_partition, kafka_offset, version, ingest_block)"
            + " SETTINGS async_insert = 0, optimize_on_insert = 0, insert_deduplication_token = '"
            + block
            + "', deduplicate_blocks_in_dependent_materialized_views = 1 VALUES "
            + String.join(", ", rows).replace("BLOCK", block.toString()));
  }

  private static String row(String type, String id, String time, long size) {
    return "('acme', 'github', '%s', '%s', '2024-05-01 %s', '2024-05-01 %s', %d, 0, 1, 1, 'BLOCK')"
        .formatted(type, id, time, time, size);
  }

  private HourComparison comparison(long end, AuditScope.Kind kind) {
    OffsetRanges offsets = new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, end)));
    return new HourComparison(writer, new AuditScope(offsets, kind), () -> false);
  }

  /** The numbers of compared, unverified and differing cells. */
  private String differing() {
    HourComparison.Summary summary = summary(10);
    return summary.cells() + " " + summary.unverifiedCells() + " " + summary.differingCells();
  }

  private HourComparison.Summary summary(long end) {
    return comparison(end, AuditScope.Kind.FULL).compareEventHours();
  }

  private void run(String sql) {
    writer.execute(Sql.of(sql));
  }

  private List<String> rows(String sql) {
    return rows(Sql.of(sql));
  }

  private List<String> rows(Sql sql) {
    return MigratedDatabase.rows(writer, sql);
  }
}
